# The schedules of crontab(5).

my %SHORTHAND = (
	'@hourly' => '0 * * * *', '@daily'   => '0 0 * * *', '@midnight' => '0 0 * * *',
	'@weekly' => '0 0 * * 0', '@monthly' => '0 0 1 * *', '@yearly'   => '0 0 1 1 *', '@annually' => '0 0 1 1 *',
);
my %NUMBER_OF;
@NUMBER_OF{qw(sun mon tue wed thu fri sat jan feb mar apr may jun jul aug sep oct nov dec)} = (0 .. 6, 1 .. 12);

# Return the set of numbers that a field like "1-5,*/10" stands for, or undef if it is not understood.
sub parse_field {
	my ($field, $lowest, $highest) = @_;
	my %set;
	for my $range (split /,/, lc $field) {
		$range =~ s/([a-z]+)/$NUMBER_OF{$1} \/\/ '?'/ge;
		$range =~ s/^\*/$lowest-$highest/;
		my ($from, $to, $step) = $range =~ m{^(\d+)(?:-(\d+)(?:/0*([1-9]\d*))?)?$} or return undef;
		$to //= $from;
		return undef if $from < $lowest || $to > $highest;
		for (my $number = $from + 0; $number <= $to; $number += $step // 1) {
			$set{$number} = 1;
		}
	}
	return \%set;
}

# Return undef for @reboot, and for anything that is not understood.
sub parse_schedule {
	my ($text) = @_;
	my @fields = split ' ', $SHORTHAND{$text} // $text;
	return undef if @fields != 5 || length $text > 300;
	my %schedule = (
		minutes  => parse_field($fields[0], 0, 59),
		hours    => parse_field($fields[1], 0, 23),
		days     => parse_field($fields[2], 1, 31),
		months   => parse_field($fields[3], 1, 12),
		weekdays => parse_field($fields[4], 0, 7),
	);
	return undef if grep { !$_ } values %schedule;
	$schedule{weekdays}{0} = 1 if delete $schedule{weekdays}{7};
	# Unless one of the two fields for the day begins with a star, it is enough that one matches.
	$schedule{either_day} = $fields[2] !~ /^\*/ && $fields[4] !~ /^\*/;
	return \%schedule;
}

# True for a schedule such as 30 February, or one with the empty range 22-2.
sub never_matches {
	my ($schedule) = @_;
	my @days_in = (0, 31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31);
	return 1 if grep { !%{ $schedule->{$_} } } qw(minutes hours months);
	my $longest_month = latest(@days_in[ keys %{ $schedule->{months} } ]);
	my $has_day       = grep { $_ <= $longest_month } keys %{ $schedule->{days} };
	my $has_weekday   = keys %{ $schedule->{weekdays} };
	return !($schedule->{either_day} ? $has_day || $has_weekday : $has_day && $has_weekday);
}

# Return roughly how many seconds lie between two runs.
sub period_of {
	my ($schedule) = @_;
	my %count = map { $_ => scalar keys %{ $schedule->{$_} } } qw(minutes hours days weekdays);
	return int($HOUR / $count{minutes}) if $count{minutes} > 1;
	return int($DAY / $count{hours})    if $count{hours} > 1;
	return $DAY * int($count{weekdays} < 7 ? 7 / ($count{weekdays} || 1) : 31 / ($count{days} || 1));
}

my %local_time_of;

sub is_due_in_hour {
	my ($schedule, $time) = @_;
	my (undef, undef, $hour, $day, $month, undef, $weekday) = @{ $local_time_of{$time} //= [ localtime $time ] };
	return 0 unless $schedule->{hours}{$hour} && $schedule->{months}{ $month + 1 };
	# When the clocks go back, cron does not repeat the jobs of the repeated hour.
	return 0 if (localtime($time - $HOUR))[2] == $hour;
	my ($on_day, $on_weekday) = ($schedule->{days}{$day}, $schedule->{weekdays}{$weekday});
	return $schedule->{either_day} ? $on_day || $on_weekday : $on_day && $on_weekday;
}

# Return the last time between $from and $to at which a job was due, or undef.
sub last_due {
	my ($schedule, $from, $to) = @_;
	my ($second, $minute) = localtime $to;
	for (my $hour = $to - 60 * $minute - $second; $hour + $HOUR > $from; $hour -= $HOUR) {
		next unless is_due_in_hour($schedule, $hour);
		my @times = grep { $_ >= $from && $_ <= $to } map { $hour + 60 * $_ } keys %{ $schedule->{minutes} };
		return latest(@times) if @times;
	}
	return undef;
}
