# Reads the greeting of servers that speak first: FTP, SMTP, IMAP, POP3 and MySQL. Only the host does that.
#
# MySQL blocks an address after 100 connections without a login, and fail2ban can ban one for them. Both spare the
# loopback, so every connection comes from there. A container would see its gateway instead, and gets none.

my $GREETING_SECONDS = 7;

my $MAIL_SERVERS = 'master|smtpd|postscreen|exim4?|sendmail.*';
my $MAILBOX_SERVERS = 'dovecot|\w+-login|couriertcpd|cyrmaster';
my @GREETERS = (
	# programs, port, port with TLS, the end of a good greeting, how to take leave
	['vsftpd|proftpd|pure-ftpd.*', '21', '990', qr/^220(?: .*)?\r\n/m, "QUIT\r\n"],
	[$MAIL_SERVERS, '25|587', '465', qr/^220(?: .*)?\r\n/m, "QUIT\r\n"],
	[$MAILBOX_SERVERS, '143', '993', qr/^\* (?:OK(?! Waiting for auth)|PREAUTH).*\n/m, "a LOGOUT\r\n"],
	[$MAILBOX_SERVERS, '110', '995', qr/^\+OK.*\n/m, "QUIT\r\n"],
	# Version 10 of the protocol, or the error 1130: this address has no account.
	['mariadbd|mysqld', '33\d\d', '', qr/\A..\0\0(?:\x0a\d|\xff\x6a\x04)/s, ''],
);

# If the socket is that of such a server, give it a probe.
sub choose_greeting {
	my ($socket) = @_;
	return if $socket->{net} ne 'tcp' || $socket->{url} || $socket->{configured} || $socket->{container};
	return if $socket->{address} =~ /:/ && !is_loopback($socket->{address});
	for my $greeter (@GREETERS) {
		my ($programs, $port, $tls_port, $pattern, $farewell) = @$greeter;
		my $has_tls = $socket->{port} eq $tls_port && can_use_tls();
		next unless $socket->{program} =~ /^(?:$programs)$/ && ($has_tls || $socket->{port} =~ /^(?:$port)$/);
		$socket->{greeting} = {pattern => $pattern, farewell => $farewell, has_tls => $has_tls};
		$socket->{url} = "greeting://localhost:$socket->{port}/";
		$socket->{source} = '127.0.0.1' if $socket->{address} !~ /:/;
		return;
	}
	return;
}

sub is_greeted {
	my ($service, $url) = @_;
	my ($greeting, $text) = ($service->{greeting}, '');
	my $socket = $greeting->{has_tls} ? connect_with_tls($service->{address}, $url, '-quiet')
		: connect_to($service->{address}, $url->{port}, $TCP);
	while ($text !~ $greeting->{pattern}) {
		return 0 if $waited >= $GREETING_SECONDS || length $text > $BODY_MAX;
		my $bytes = receive($socket, $GREETING_SECONDS - $waited);
		return 0 unless length $bytes;
		$text .= $bytes;
	}
	receive($socket, 0.5) if syswrite $socket, $greeting->{farewell};
	return 1;
}

# A missing greeting is a flaw, not an error: a server may refuse the loopback, or wait for the header of a proxy.
sub probe_greeting {
	my ($service, $url) = @_;
	return eval { is_greeted($service, $url) } ? 'greets clients; no login is tried' : ('listens', 'no-greeting');
}

$PROBES{greeting} = \&probe_greeting;
