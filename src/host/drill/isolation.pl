
# ---- the copy's network and disk, and the removal of all that a drill has made ----

# An internal network still reaches the host at its gateway, so the bridge gets no address. Broadcasts and IPv6 need the rules.
my @RULES = ([ 'INPUT', '-i', $DRILL ], [ 'FORWARD', '-i', $DRILL, '!', '-o', $DRILL ], [ 'OUTPUT', '-o', $DRILL ]);
# RFC 2544 reserves these addresses for tests. Docker's own pools may be used up.
my $SUBNET = '198.18.77.0/24';

sub firewalls { return 'iptables', -e '/proc/net/if_inet6' ? 'ip6tables' : () }

sub has_rule {
	my ($firewall, $rule) = @_;
	output_after(sub { open STDERR, '>', '/dev/null' or die "$!\n" }, $firewall, qw(-w -C), @$rule, qw(-j DROP));
	return $? == 0;
}

sub is_isolated {
	return !any { my $firewall = $_; any { !has_rule($firewall, $_) } @RULES } firewalls();
}

sub make_network {
	for my $firewall (firewalls()) {
		run($firewall, qw(-w -I), @$_, qw(-j DROP)) for @RULES;
	}
	is_isolated() or give_up('firewall');
	must_run(qw(docker network create --internal --subnet), $SUBNET, '--label', $DRILL, '-o', 'com.docker.network.bridge.inhibit_ipv4=true',
		'-o', "com.docker.network.bridge.name=$DRILL", $DRILL);
}

# Make a file system of this size. Its file loses its name at once, so no backup job finds it, and even a crash frees its space.
# Nothing on it has to outlast a crash, so nothing waits for the real disk.
sub make_disk {
	my ($bytes) = @_;
	my $image = "$STATE/disk";
	mkdir $DISK, 0700;
	eval {
		must_run(qw(fallocate -l), $bytes, $image);
		must_run(qw(mkfs.ext4 -q -m 0 -i 8192 -O ^has_journal -E nodiscard), $image);
		must_run(qw(mount -o), 'loop,nodev,nosuid,noinit_itable,nobarrier', $image, $DISK);
	} // give_up('disk');
	unlink $image;
	chmod 0711, $DISK;
	mkdir "$DISK/data", 0700 or die "cannot make a directory: $!\n";
}

# End the drill if a container fills Docker's own disk, or if a reload of the firewall has removed our rules.
sub start_guard {
	my $directory = must_run(qw(docker info --format {{.DockerRootDir}})) =~ s/\n//r;
	my ($drill, $floor) = ($$, free_bytes($directory) * 3 / 4);
	return if fork // die "cannot start a process: $!\n";
	my $why;
	until ($why) {
		pause(2);
		$why = (eval { free_bytes($directory) } // 0) < $floor ? 'layers' : is_isolated() ? undef : 'firewall';
	}
	eval { fact('obstacle', why => $why); 1 } or print STDERR $@;
	kill 'KILL', $drill;
	POSIX::_exit(0);
}

# An image can give our label to a live container, but not our name.
sub copy_containers {
	return grep {/^\Q$DRILL\E-/} split ' ', ask_docker(qw(ps -a --format {{.Names}} -f), "label=$DRILL");
}

sub remove_containers {
	my @names = copy_containers();
	run(qw(docker rm -fv), @names) if @names;
	die "a container of the drill cannot be removed\n" if copy_containers();
}

# Remove the images that a rehearsal has pulled, unless somebody has given one a tag or a container since.
sub remove_images {
	for my $file (files_in($PULLED)) {
		my $name = read_file($file);
		my ($image) = inspect('image', $name || ());
		my $is_taken = $image && (grep({ !/@/ } @{ $image->{RepoTags} // [] }) || ask_docker(qw(ps -aq -f), "ancestor=$image->{Id}"));
		run(qw(docker rmi), $name) if $image && !$is_taken;
		unlink $file;
	}
}

# Remove the copy, or die. The rules stay as long as a container does.
sub remove_copy {
	remove_containers();
	must_run(qw(docker network rm), $DRILL) if ask_docker(qw(network ls -q -f), "name=^$DRILL\$", '-f', "label=$DRILL");
	for my $firewall (firewalls()) {
		for my $rule (@RULES) {
			must_run($firewall, qw(-w -D), @$rule, qw(-j DROP)) while has_rule($firewall, $rule);
		}
	}
	if (read_file('/proc/self/mounts') =~ / \Q$DISK\E /) {
		# Otherwise the kernel would first write the files to the disk.
		run(qw(rm -rf --one-file-system), "$DISK/data");
		must_run(qw(umount -l), $DISK);
	}
	unlink "$STATE/disk";
	rmdir $DISK;
	remove_images();
}
