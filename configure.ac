AC_PREREQ([2.71])
AC_INIT([opsdeck], [0.1.0])
AC_CONFIG_SRCDIR([src/base/err.h])
AC_CONFIG_AUX_DIR([build-aux])
AC_CONFIG_HEADERS([config.h])
AM_INIT_AUTOMAKE([1.16 foreign subdir-objects -Wall -Wno-portability no-dist-gzip dist-xz tar-ustar])
AM_SILENT_RULES([yes])

# opsdeck is written in C23. The GCC of Debian 12 is too old for that, but its Clang is not.
gcc -std=c23 -E -x c /dev/null >/dev/null 2>&1 || : "${CC=clang-19${host_alias:+ --target=$host_alias}}"
AC_PROG_CC
AC_USE_SYSTEM_EXTENSIONS
CC="$CC -std=c23"
AC_COMPILE_IFELSE([AC_LANG_PROGRAM([[#include <stdckdint.h>]], [[constexpr bool c23 = true;]])], [],
	[AC_MSG_ERROR([$CC cannot compile C23. Install GCC 16, or run tests/packages build on Debian.])])
AC_PROG_RANLIB
AC_SYS_LARGEFILE
PKG_PROG_PKG_CONFIG([0.29])

AC_ARG_ENABLE([werror],
	[AS_HELP_STRING([--enable-werror], [treat compiler warnings as errors])])
AC_ARG_ENABLE([sanitizers],
	[AS_HELP_STRING([--enable-sanitizers], [build with AddressSanitizer and UndefinedBehaviorSanitizer])])
AC_ARG_ENABLE([fuzzers],
	[AS_HELP_STRING([--enable-fuzzers], [build the libFuzzer targets (clang only)])])

# Each library with the Debian package that brings it; all missing ones are named at once.
missing=
AC_DEFUN([OPSDECK_NEED],
	[PKG_CHECK_MODULES([$1], [$2], [], [missing="$missing
  $2 (Debian package: $3)"])])
OPSDECK_NEED([NCURSESW], [ncursesw >= 6.1], [libncurses-dev])
OPSDECK_NEED([LIBSSH2], [libssh2 >= 1.10], [libssh2-1-dev])
OPSDECK_NEED([YAML], [yaml-0.1 >= 0.2], [libyaml-dev])
OPSDECK_NEED([SQLITE], [sqlite3 >= 3.34], [libsqlite3-dev])
OPSDECK_NEED([LIBGIT2], [libgit2 >= 1.5], [libgit2-dev])
OPSDECK_NEED([JANSSON], [jansson >= 2.13], [libjansson-dev])
OPSDECK_NEED([MD4C], [md4c >= 0.4], [libmd4c-dev])
OPSDECK_NEED([CRYPTO], [libcrypto >= 3.0], [libssl-dev])
OPSDECK_NEED([SECCOMP], [libseccomp >= 2.5], [libseccomp-dev])
OPSDECK_NEED([EXPAT], [expat >= 2.4], [libexpat1-dev])
OPSDECK_NEED([UTF8PROC], [libutf8proc >= 2.5], [libutf8proc-dev])
AC_CHECK_LIB([sqlite3], [sqlite3session_create], [:], [missing="$missing
  sqlite3 with its session extension (Debian package: libsqlite3-dev)"], [-lm])
# Only the tests need cmocka, so it may be installed after configure has run.
PKG_CHECK_MODULES([CMOCKA], [cmocka >= 1.1], [], [CMOCKA_LIBS=-lcmocka])

# jq 1.6 ships no .pc file.
AC_CHECK_HEADER([jq.h], [AC_CHECK_LIB([jq], [jq_init], [JQ_LIBS="-ljq"], [JQ_LIBS=], [-lm])], [JQ_LIBS=])
AC_SUBST([JQ_LIBS])
AS_IF([test -z "$JQ_LIBS"], [missing="$missing
  jq >= 1.6 (Debian package: libjq-dev)"])

# libcurl is not linked: src/io/http.c loads it on demand.
AC_CHECK_HEADER([curl/curl.h], [:], [missing="$missing
  libcurl >= 7.66 (Debian package: libcurl4-openssl-dev)"])

# Nor is libpq: see src/io/pg.c.
OPSDECK_NEED([LIBPQ], [libpq >= 13], [libpq-dev])

AC_ARG_VAR([EMULATOR], [in a cross build, the command that runs man/generate, such as qemu-aarch64])
AC_CHECK_PROG([SCDOC], [scdoc], [scdoc])
AS_IF([test -z "$SCDOC"], [missing="$missing
  scdoc, which makes the man pages (Debian package: scdoc)"])

AS_IF([test -n "$missing"], [AC_MSG_ERROR([these are missing or too old:$missing
Install the packages named above and run configure again.])])

# AX_APPEND_COMPILE_FLAGS without the archive: add the flags this compiler knows.
AC_DEFUN([OPSDECK_CFLAG], [
	save_CFLAGS=$CFLAGS
	CFLAGS="$CFLAGS -Werror $1"
	AC_MSG_CHECKING([whether $CC takes $1])
	AC_COMPILE_IFELSE([AC_LANG_PROGRAM([], [])],
		[AC_MSG_RESULT([yes]); OWN_CFLAGS="$OWN_CFLAGS $1"], [AC_MSG_RESULT([no])])
	CFLAGS=$save_CFLAGS])
OWN_CFLAGS=
m4_foreach_w([flag], [-Wall -Wextra -Wshadow -Wstrict-prototypes -Wmissing-prototypes -Wold-style-definition
	-Wpointer-arith -Wwrite-strings -Wundef -Wswitch-enum -Wformat=2 -Wvla -Wnull-dereference
	-fno-common -fstack-protector-strong -fstack-clash-protection],
	[OPSDECK_CFLAG(flag)])
AS_IF([test "$enable_werror" = yes], [OWN_CFLAGS="$OWN_CFLAGS -Werror"])
AS_IF([test "$enable_sanitizers" = yes],
	[OWN_CFLAGS="$OWN_CFLAGS -fsanitize=address,undefined -fno-omit-frame-pointer -fno-sanitize-recover=undefined"
	 OWN_LDFLAGS="-fsanitize=address,undefined"])
AS_IF([test "$enable_fuzzers" = yes],
	[OWN_CFLAGS="$OWN_CFLAGS -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=undefined"
	 OWN_LDFLAGS="-fsanitize=address,undefined"])
AC_SUBST([OWN_CFLAGS])
AC_SUBST([OWN_LDFLAGS])

AC_CONFIG_FILES([Makefile])
AC_OUTPUT
