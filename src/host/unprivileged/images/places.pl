
# ---- where the name of an image is written ----
#
# The value of a key `image` is a template. It expands to a list of parts, each of which is text in some file: in the template
# itself, or in the value of a variable. A part is {file, at, text, setting}, where the setting is {at, text, variable} for the whole
# key and value. Compose has the last word: the step compares its configuration before and after the edit.

my $BRACES   = qr/(\{(?:[^{}\n]|(?-1))*\})/;
my $YAML_KEY = qr/(?:x-[\w.-]*)?image: *+(?:&[\w.-]++ *+)?+|x-[\w.-]*: *&[\w.-]++ ++/a;

# Return the values of the keys `image`, and of extensions that have such a name or an anchor.
sub image_templates {
	my ($file, $text) = @_;
	my @templates;
	while ($text =~ m{\#.*|(?:^|[\{,]) *+((?:$YAML_KEY)["']?+)((?:[\w.:/@-]|\$\w|\$$BRACES)+)}gam) {
		push @templates, { file => $file, at => $-[2], text => $2, setting => { at => $-[1], text => "$1$2" } } if defined $2;
	}
	return @templates;
}

sub assignments_in {
	my ($file, $text) = @_;
	my %value;
	while ($text =~ /^(?:\xef\xbb\xbf)?[ \t]*(?:export +)?(([\w.]+) *[=:] *["']?)([^\s"']*)/gam) {
		$value{$2} = { file => $file, at => $-[3], text => $3, setting => { at => $-[1], text => "$1$3", variable => $2 } };
	}
	return %value;
}

sub part_of { my ($whole, $at, $text) = @_; return { %$whole, at => $whole->{at} + $at, text => $text } }

sub text_of { my @parts = @_; return join '', map { $_->{text} } @parts }

sub expand_template {
	my ($template, $values, $depth) = @_;
	my @parts;
	return if $depth > 8;
	for (my $text = $template->{text}; $text =~ /\G(?:([^\$]+)|\$(\w+)|\$$BRACES)/ga;) {
		my ($at, $plain, $reference) = ($-[0], $1, $2 // substr $3 // '{}', 1, -1);
		my ($name, $colon, $sign, $default) = map { $_ // '' } $reference =~ /^(\w*)(?:(:?)([-+?])(.*))?/a;
		my @value  = $values->{$name} ? expand_template($values->{$name}, $values, $depth + 1) : ();
		my $is_set = $colon ? text_of(@value) ne '' : $values->{$name};
		push @parts, defined $plain ? part_of($template, $at, $plain)
			: $sign eq ($is_set ? '+' : '-') ? expand_template(part_of($template, $at + length "\${$name$colon$sign", $default), $values, $depth + 1)
			: @value;
	}
	return @parts;
}

# The results of images_in, by the texts of the env files and of the compose file. Each trial of an edit changes few of them.
my %expanded;

# Return the expanded templates of a project, each a list of parts. The files that it includes also see the .env beside them.
sub images_in {
	my ($project, $texts) = @_;
	my @images;
	for my $file (@{ $project->{files} }) {
		my @env = grep {defined} $project->{env_beside}{$file}, @{ $project->{env_files} };
		my $key = pack '(N/a)*', map { ($_, $texts->{$_}) } @env;
		my $in  = $expanded{$key} //= { values => { map { assignments_in($_, $texts->{$_}) } @env } };
		push @images, @{ $in->{images}{$file}{ $texts->{$file} } //= [ map { [ expand_template($_, $in->{values}, 0) ] } image_templates($file, $texts->{$file}) ] };
	}
	return @images;
}

# Return the change {part, at, old, new} that turns the text at this offset of an image's name into another. Only one part
# changes, and one with digits if there is a choice: "v${VERSION}" keeps its v.
sub change_within {
	my ($parts, $start, $old, $new) = @_;
	my ($offset, @changes) = (0);
	for my $part (@$parts) {
		my ($from, $to) = map { $_ < 0 ? 0 : $_ > length $old ? length $old : $_ } $offset - $start, $offset - $start + length $part->{text};
		my ($before, $after) = (substr($old, 0, $from), substr $old, $to);
		if ($from < $to && $new =~ /^\Q$before\E(.+)\Q$after\E\z/) {
			push @changes, { part => $part, at => $part->{at} + $start + $from - $offset, old => substr($old, $from, $to - $from), new => $1 };
		}
		$offset += length $part->{text};
	}
	return (first { $_->{old} =~ /\d/ } @changes) // $changes[0];
}

# Return the changes of the tag and of the digest. One that no single part can make is undef.
sub changes_of {
	my ($parts, $old, $new) = @_;
	my ($was, $is) = map { parse_name($_) // {} } $old, $new;
	my %start = (tag => 1 + length($was->{repository} // ''), pin => length($old) - length($was->{pin} // ''));
	return map { change_within($parts, $start{$_}, $was->{$_} // '', $is->{$_} // '') } grep { ($was->{$_} // '') ne ($is->{$_} // '') } qw(tag pin);
}

# A name that stands for any update of an image.
sub next_name { my ($old) = @_; return $old =~ s{(:[^/\d@:]*)(\d+)(?=[^/]*\z)}{$1 . ($2 eq '1' ? 2 : 1)}er =~ s/(?<=\@sha256:).+/'f' x 64/er }

# Return the settings that these changes edit, as {file, at, old, new, variable}, by "FILE AT".
sub edited_settings {
	my @changes = @_;
	my (%edit, %is_made);
	for my $change (sort { $b->{at} <=> $a->{at} } grep { !$is_made{"$_->{part}{file} $_->{at}"}++ } @changes) {
		my ($file, $setting) = @{ $change->{part} }{qw(file setting)};
		my $edit = $edit{"$file $setting->{at}"} //= { %$setting, file => $file, old => $setting->{text}, new => $setting->{text} };
		substr $edit->{new}, $change->{at} - $setting->{at}, length $change->{old}, $change->{new};
	}
	return map { $edit{$_} } sort { $edit{$b}{at} <=> $edit{$a}{at} || $a cmp $b } keys %edit;
}

# Return the names of a project's images before and after the edits, as pairs.
sub renamed_images {
	my ($project, $texts, @edits) = @_;
	my %edited = %$texts;
	substr $edited{ $_->{file} }, $_->{at}, length $_->{old}, $_->{new} for @edits;
	my ($before, $after) = map { [ map { text_of(@$_) } images_in($project, $_) ] } $texts, \%edited;
	return map { [ $before->[$_], $after->[$_] // '' ] } 0 .. $#$before;
}

# True if a project has the variable in more than the names of its images.
sub has_other_use {
	my ($project, $texts, $variable) = @_;
	return any {
		my $text = $texts->{$_};
		substr $text, $_->{at}, length $_->{text}, '' for reverse image_templates($_, $text);
		$text =~ s/(?:^|\s)#.*//gr =~ /(?<!\$)\$\{?\Q$variable\E\b/;
	} grep {/[.]ya?ml\z/} @{ $project->{files} };
}

# Return why these edits would change more than the wanted images, as "WORD DETAIL", or nothing.
sub side_effect {
	my ($wanted, $projects, $texts, @edits) = @_;
	my ($project, @others) = @$projects;
	my $dragged = first { $_->[1] ne ($wanted->{ $_->[0] } // ($project->{runs}{ $_->[0] } ? $_->[0] : $_->[1])) } renamed_images($project, $texts, @edits);
	return "sibling $dragged->[0]" if $dragged && !$project->{is_trial};
	for my $other (@others) {
		return "shared $other->{directory}" if any { $_->[0] ne $_->[1] } renamed_images($other, $texts, @edits);
	}
	my $reused = first {
		my $edit = $_;
		$edit->{variable} && any { has_other_use($_, $texts, $edit->{variable}) } $project, grep { any { $_ eq $edit->{file} } @{ $_->{env_files} } } @others;
	} @edits;
	return $reused ? "reused $reused->{variable}" : ();
}

# Return "edit FILE AT OLD NEW [VARIABLE]" for each setting, the last in a file first, and with octal escapes for printf. Or return
# "fixed WORD DETAIL". The first project is the one to update.
sub edits_for {
	my ($wanted, $projects, $texts) = @_;
	my @images = images_in($projects->[0], $texts);
	my @changes;
	for my $old (grep { $_ ne $wanted->{$_} } sort keys %$wanted) {
		my @found = grep { text_of(@$_) eq $old } @images or return "fixed unwritten $old";
		push @changes, map { changes_of($_, $old, $wanted->{$old}) } @found;
		return "fixed split $old" if any { !$_ } @changes;
	}
	my @edits = edited_settings(@changes) or return;
	return "fixed $_" for side_effect($wanted, $projects, $texts, @edits);
	return map { join ' ', 'edit', @$_{qw(file at)}, map({ s{([^\w./-])}{sprintf '\0%03o', ord $1}gaer } @$_{qw(old new)}), $_->{variable} // () } @edits;
}
