# Reads YAML and TOML as far as the files of Traefik need it. The result has the form of its labels and options: a map from
# paths like "http.routers.wiki.rule", in lower case, to texts. The items of a list are joined with commas.

my $QUOTED = qr/"(?:\\.|[^"\\])*"|'[^']*'/;

sub unquote { $_[0] =~ s/^(["'])(.*)\1\z/$2/sr =~ s/\\"/"/gr }
sub key_below { join '.', grep { length } $_[0], lc unquote($_[1] =~ s/\s+\z//r) }

sub add_setting {
	my ($settings, $path, $value) = @_;
	$settings->{$path} = join ',', grep { length } $settings->{$path}, $value;
}

# Add a value that may be a list or map in brackets.
sub add_value {
	my ($settings, $path, $text) = @_;
	return add_setting($settings, $path, $text =~ /^($QUOTED)/ ? unquote($1) : $text =~ s/(?:^|\s+)#.*|\s+\z//gr) if $text !~ /^[[{]/;
	my @open = ($path);
	while ($text =~ /\G[\s,]*(?:#.*|([[{])|([]}])|($QUOTED|[^][{}\s,](?:[^][{},:=\n]|:(?!\s))*)(\s*[:=])?)/g) {
		my ($opens, $closes, $word, $is_key) = ($1, $2, $3, $4);
		if ($is_key) {
			$path = key_below($open[-1], $word);
			next;
		}
		add_setting($settings, $path, unquote($word =~ s/\s+\z//r)) if $opens || defined $word;
		push @open, $path if $opens;
		pop @open if $closes && @open > 1;
		$path = $open[-1];
	}
}

sub parse_yaml {
	my @lines = grep { !/^\s*(?:#|---|\{\{.*\}\}\s*$|$)/ } split /\r?\n/, $_[0];
	my ($settings, @open) = ({});
	while (defined(my $line = shift @lines)) {
		my ($lead, $key, $value) = $line =~ /^((?: |- )*)(?:($QUOTED|[^\s"'[{][^:]*):(?:\s+|$))?(?:&\S+\s*)?(.*)/;
		my $indent = length $lead;
		pop @open while @open && $open[-1]{indent} >= $indent;
		my $path = key_below(@open ? $open[-1]{path} : '', $key);
		if ($value =~ /^(?:#|$)/) {
			push @open, {indent => $indent, path => $path} if defined $key;
		} else {
			my $break = $value =~ /^[[{]/ ? "\n" : ' ';
			$value .= $break . shift(@lines) =~ s/^\s+//r while @lines && $lines[0] =~ /^( *)([]}]?)/ && ($2 || length $1 > $indent);
		}
		add_value($settings, $path, $value =~ s/^[|>][+-]?\s*//r);
	}
	return $settings;
}

sub parse_toml {
	my ($text) = @_;
	my ($settings, $table) = ({}, '');
	while ($text =~ /^\h*(?:\[\[?([^]\n]+)\]|([\w."-]+)\h*=\h*(\[(?:$QUOTED|[^]"'])*+\]|.*))/mg) {
		my ($header, $key, $value) = ($1, $2, $3);
		$table = lc $header =~ tr/" //dr if $header;
		add_value($settings, key_below($table, $key), $value);
	}
	return $settings;
}
