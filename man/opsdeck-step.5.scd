opsdeck-step(5)

# NAME

opsdeck-step - steps/TYPE.yml and steps/TYPE.sh, a step type

# DESCRIPTION

A step type has two files. _TYPE.yml_ says what a step of a proposal may look like, and
_TYPE.sh_ has the shell functions that show, apply and undo it.
opsdeck comes with the step types in *opsdeck-proposal*(5). Your
own go into the directory _steps_ of the ops repo. The name of a step type has only small
letters, and cannot be one that opsdeck uses.

Commit and accept the files, then run *opsdeck host enrol* to install them. Read them as you
would read any program for root: the phases *state* and *show* run when somebody
proposes a step, before any approval.

# EXAMPLE

```
# steps/site.yml
about: Turn a site of nginx on or off.
object: {name: SITE, pattern: '[a-z][a-z0-9-]*', help: a file in sites-available}
verbs: [enable, disable]
facts:
  note:
    now: now {state}
  rollback:
    state-back: it is {state} again
  refusal:
    no-site: there is no site {site}
```

```
# steps/site.sh
link=/etc/nginx/sites-enabled/$object

set_site() {
  rm -f "$link"
  if [ "$1" = enable ]; then
    ln -s "../sites-available/$object" "$link"
  fi
}

do_state() {
  [ -e "/etc/nginx/sites-available/$object" ] || refuse no-site site="$object"
  if [ -h "$link" ]; then
    echo enabled
  else
    echo disabled
  fi
}

do_show() {
  fact now state="$state"
  fact state-back state="$state"
  echo "revert ${state%d} $object"
}

do_apply() {
  set_site "$verb"
}

do_validate() {
  nginx -tq
}

do_undo() {
  set_site "${state%d}"
  fact state-back state="$state"
}
```

A proposal can now have the step {site: shop, do: enable, host: web1}, and a boundary
the line "may site \* shop".

# KEYS

*about*
	What the step does, for people and agents. Required.

*object*
	What the step acts on. It has a *name* for the help, a *pattern*, and a *help*
	that says what it must be. Required.

	A pattern is an extended regular expression for the whole value. The server and
	the runner both test it. A value is always printable ASCII without blanks and
	backslashes, does not begin with "-", and has no part "." or "..".

	To bound its memory, a pattern has at most 500 bytes, 20 levels of groups, and 2000
	items when its repetitions are written out: (ab){1,9} has 27. It has at most 12
	anchors, and anchors times items is at most 4000. These figures include the ^(...)$
	that opsdeck puts around it. A pattern has no back references, repeats no part that can
	be empty, as (a\*)\* does, and has at most 64 ways to get from one place to another
	without reading a character. The value has at most 4096 bytes.

*verbs*
	What *do* may be in a step. Required. *default* names the one for a step without
	*do*.

*params*
	A map of further keys that a step may have. Each has a *pattern* and a *help*.

*destructive*
	The verbs that need a typed approval and a runbook.

*does*
	For a verb, the words that stand before the object where the review says what
	a change does, as in _does: {up: start the containers of}_. By default, the
	verb and the name of the type.

*as_root*
	The verbs that are as good as root. They need a typed approval.

*timer*
	The verbs that the host rolls back by itself unless a new login confirms them;
	see *opsdeck-runner*(7). By default all, if the type has *undo* or *settle*.

*timeout*
	The default time limit of each phase that changes something (30s). If
	*interruptible* is false, the runner never stops such a phase.

*patience*
	For how long *healthy* is repeated until it succeeds (0s).

*verify*
	Checks that the server adds to the verification of each host that has such a step,
	if they are ok there when it is proposed.

*include*
	A library of functions that opsdeck comes with, or a list: paths or containers. They are the
	files _steps/NAME.sh_ in its data directory.

*facts*
	The wording of what the script reports; see FACTS.

# FACTS

The script reports what it finds, does or refuses as a code with fields, and the YAML file words it. So a new wording needs no enrolment.

```
fact edited files="/etc/a.conf /etc/b.conf"
refuse cannot-edit why="$(fact locked pid="$pid")"
```

Under *facts*, each level maps codes to texts. A text names the fields that it shows, as in _edited: 'it keeps {files}'_.
A field is plain text, unless it is written like _{why:fact}_. It can then hold other facts, with commas or semicolons between them.
A field like _{made:time}_ holds seconds since 1970, and is shown as a time in the bastion's zone.
In _{count} table{count:s}_, the second field is an "s" unless its value is 1.
Write {{ and }} for a brace. The levels are:

*note*, *warn*
	Something to know. A review of several updates keeps only the warnings.

*add*, *remove*
	A line of a diff.

*estimate*
	The space or time that the step's data takes. The approval is not bound to it.

*rollback*, *manual-rollback*, *no-rollback*
	What happens if the change fails: it is undone, it waits for an operator, or there is no way back. The last two are shown as warnings.

*refusal*
	Why the step fails.

*output*
	What *apply*, *undo* or another phase has done. Of more than 4000 bytes, the start and the end are shown, with "[...]" between them.
	Of more than 16 KiB, the end is only the result and the refusal, because other lines may be a piece of a secret.

*part*
	The value of another fact's field.

*show* cannot report the last three levels. The review is refused if a code is not declared, or a field is missing; in a refusal or in
output, such a fact is shown as the host sent it. *opsdeck proposal review --json* has the code and the fields of each line.

A script can also word a refusal or a line itself. In *show*, the line begins with its level, as in *echo "warn it is full"*, and
"rollback NONE:" stands for *no-rollback*.

# PHASES

Each phase is a function in _TYPE.sh_, such as *do_apply()* for *apply*, which is the only
one that is required. It runs as root in a new sh, with "set -efu". Commands outside the
functions run before every phase.

*state*
	Print what the approval is bound to, as lines that begin with a word. Change
	nothing, and print no times or process ids.

*show*
	Report FACTS for the review, and change nothing. These lines have a meaning of their own:

	- undoable, lost: of an upgrade of packages, the old versions can come back without an operator, or not at all.
	- revert: the verb, object and any NAME=VALUE of the step that takes this one back
	  after the commit, or nothing if none is needed. Without this line, with several, or
	  with an object other than the step's, the review says that the step cannot be reverted.

*content*
	Print the present content of a file. Only the type file uses it.

*save*
	Write into $dir what *undo* will need. That is on disk before *apply* begins.

*apply*
	Make the change.

*healthy*
	Succeed if the change has worked.

*validate*
	Test the result, once the steps of this type that follow each other are done. If it reports only one note with *fact*, that goes
	into the record, but not on the screen.

*keep*
	Runs once the change is verified and can no longer be rolled back. A failure is reported, and changes nothing else.

*evidence*
	After a failure, print what the rollback would erase, such as a log. It has ten
	seconds, and only operators see its output.

*undo*
	Take the change back, also if *apply* has done only a part of it, or nothing.
	Say what was done: a silent phase gets no line in the record.

*settle*
	Runs after all steps are undone, in the written order. Restart services here.
	Without *undo* and *settle*, the review says that the step cannot be undone.

A phase can use these:

echo
	It expands no backslashes. In the output of *state* and *show*, each call prints
	one line, with ? for control characters. Use it for text that another account
	can choose, and *printf* for several lines.

fact CODE NAME=VALUE...
	Print a fact. A value can be any text. "facts CODE NAME" prints one for each line of standard input.

$verb, $object, $p_NAME
	The words of the step. A param that was left out is empty. Anybody who can propose
	chooses them, within their patterns, and *state* and *show* run before any approval.
	So quote them, and never make them part of a program for sed, awk or eval.

$state
	What *state* printed before the job. "was LINE" is true if it has this line, and
	"old WORD" prints the rest of the lines that begin with the word.

$dir
	A directory for this step, from *save* on. "not_in FILE" prints the lines of standard input that
	a file lacks, and fails if there are none.

$earlier
	The types of the job's earlier steps.

is_in_new_directory PATH
	True if an earlier path step with "new: yes" makes a directory above the path.

show_access
	In *show*, say that the step can lock people out.

show_needs reload|restart UNIT...
	The same, and the proposal must do this with the first of these units that
	is in use.

stays_stopped UNIT
	In *settle*, true if somebody has stopped the unit since the change. Do not start it.

may_obey PATH [as_anybody]
	True if no ordinary account can change the path; otherwise $distrust is a fact that says why not, and
	may also stand in a sentence. Call it before root runs or obeys a file. In *show*, add as_anybody, which keeps it out of
	closed directories.

checkout_of PATH
	Print the top of the git checkout above the path, or fail. _/etc_ does not count.

refuse CODE NAME=VALUE..., refuse TEXT
	Fail with this reason. The text can also be the output of *fact*.

need_root, is_root
	Refuse, or fail, unless the runner is root.

as_nobody COMMAND..., as_anybody COMMAND...
	Run it with the rights that every account has. The second also works where the runner is not root.

among 'PATTERN...' WORD...
	True if each word matches one of the patterns.

is_barred OBJECT, may_read PATH
	True if a *never* line of the boundary names it, or a *read* line.

names_access NAME
	True if a unit, package or program of this name decides who can log in.

hold_on_failure
	From now on, a failure is not rolled back, but waits for an operator.

how_to_read FILE
	Print a fact that says how an operator gets this file in $dir. Use it for output that may have secrets.

# FUNCTIONS FOR THE SHIPPED TYPES

The step types that come with opsdeck also call these functions of the runner, and no others. They may change with
any release. Their arguments are described in _/usr/local/lib/opsdeck/opsdeck-host_.

listed, has_line, is_inside, refuse_barred_unit, find_repository, find_risk
	Ask the boundary, or the table of risks.

is_trusted, is_trusted_account, read_admin_groups, account_entries, is_login_home
	Tell who can change a path, which accounts can become root, and where their homes are.

open_file, enter_dir, check_link_limit, is_absent, is_kernel
	Reach a path without following a link, and keep out of devices and the kernel's files.

keyed_sum, name_content, is_sealed, keep_copy
	Name a content without revealing it, and keep it for a revert.

expire_if, release_copy, cancel_expiry, remove_data
	Let a copy, an image or saved data go, or keep it.

mount_points, has_mount_point, bind_mount_of, refuse_mounts_in, free_kib
	Look at the mounts and the free space.

need_namespace, open_view, fill_view, add_to_view, add_used, compose_in_view, try_compose
	Run Compose where it sees only the files that root may obey.

drop_root
	Change the account.

check_step, run_phase, is_sibling, is_recent, had_permit, identify
	Run the phase of another step, and recognize jobs and processes.

all_conffiles, was_stopped
	Ask dpkg for its configuration files, and systemd whether somebody has stopped a unit.

one_line, encode, sum, is_number, read_clock, nap, sync
	Small helpers that behave alike with GNU and BusyBox.

# SEE ALSO

*opsdeck-proposal*(5), *opsdeck-runner*(7)
