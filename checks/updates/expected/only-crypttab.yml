state: unknown
summary: this host has none of apt, dnf, zypper, apk and pacman
