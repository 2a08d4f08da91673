
my ($pid) = @ARGV;
open my $file, '<', "/proc/$pid/environ" or die "the container has ended\n";
read $file, my $environment, 1 << 20;
close $file;
chdir '/usr/local/lib/opsdeck' and chroot "/proc/$pid/root" or die "cannot enter the container: $!\n";
# A module that Perl loads on demand would come from the container.
local @INC = ();
print without_rights(4, sub { print_proxies($environment) }) // exit 1;
