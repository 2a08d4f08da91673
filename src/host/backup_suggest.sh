#!/bin/sh
# shellcheck shell=dash disable=SC2016,SC2034
# An awk program that finds the repositories of `program` in the text of jobs and of their files. Its input comes from
# backup_jobs.sh: first the files, and then the jobs. It prints "wants PATH" for a file that it has not got, and
# "RANK FILE KEY=VALUE..." for a repository.
#
# Only literal values count, and variables that get just one. "?" stands for a value that would have to be computed.

find_values='
# Return a path or URL, or else "". A URL with a user name may contain a password, or begin with a part of one.
function place(text) {
	if (length(text) > 200 || text !~ /^[A-Za-z0-9_.\/:@+-]+$/ || text !~ /^\/|.:/)
		return ""
	return text ~ /(http|:\/\/.*:).*@|http.*:\/\/[^\/]*:[0-9]*[^0-9\/]/ ? "" : text
}
function expanded(word,    done, name) {
	if (word ~ /^\047[^\047]*\047$/)
		return substr(word, 2, length(word) - 2)
	if (gsub(/"/, "", word) % 2)
		return "?"
	while (match(word, /[$]([A-Za-z0-9_]+|[{][A-Za-z0-9_]+[}])/)) {
		name = substr(word, RSTART, RLENGTH)
		gsub(/[${}]/, "", name)
		done = done substr(word, 1, RSTART - 1) (variable[name] == "" ? "?" : variable[name])
		word = substr(word, RSTART + RLENGTH)
	}
	return length(done word) > 200 ? "?" : done word
}
# Replace each secret, so that none of its words is taken for something else: with "*" if it is literal, with "<PATH"
# for $(cat PATH), and otherwise with "?".
function without_secrets(line,    done, secret) {
	while (match(line, /(PASSWORD|PASSPHRASE|PASSCOMMAND|PASSWORD_COMMAND|KEY|SECRET|TOKEN)=/)) {
		done = done substr(line, 1, RSTART + RLENGTH - 1)
		line = substr(line, RSTART + RLENGTH)
		if (line ~ /^"?[$][(](cat +|< *)[^ )]+[)]"?([ ;]|$)/)
			match(line, /^[^)]*[)]"?/)
		else
			match(line, /^(\047[^\047]*\047|"[^"]*"|[^ ;"\047])*/)
		secret = substr(line, 1, RLENGTH)
		line = substr(line, length(secret) + 1)
		if (secret ~ /^"?[$][(](cat +|< *)[^ )]+[)]"?$/) {
			gsub(/^"?[$][(](cat +|< *)|[)]"?$/, "", secret)
			done = done "<" secret
		} else if (secret !~ /^(""|\047\047)?$/) {
			done = done (secret !~ /^\047/ && secret ~ /[$`]/ ? "?" : "*")
		}
	}
	return done line
}
function assign(name, value, file) {
	if (value == "")
		return
	variable[name] = variable[name] == "" || variable[name] == value ? value : "?"
	if (name ~ "^" toupper(program) "_" && file != $1)
		uses_program = 1
	if (name ~ (program == "borg" ? "^BORG_PASS(PHRASE|COMMAND)$" : "^RESTIC_PASSWORD(_FILE|_COMMAND)?$")) {
		value = name ~ /FILE$/ ? "<" value : value ~ /^</ ? "<" expanded(substr(value, 2)) : value
		password = password == "" || (password == value && value != "*") ? value : "?"
		if (password == "*")
			env_file = file
	} else if (env_file == "" && name ~ (program == "borg" ? "^BORG_(RSH|REMOTE_PATH|KEY_FILE|[A-Z]+_DIR)$" : "^(RESTIC_(REST|CACERT|TLS)|(AWS|AZURE|B2|GOOGLE|OS|RCLONE|ST)_)")) {
		env_file = file
	}
}'

# These functions collect the commands and variables of a job, with those of the files that it runs or sources.
follow_files='
# Return the files that a path stands for. An account must not choose what root reads, so its own crontab leads to none.
function files_at(path) {
	if ($2 != "root" && $1 ~ /^\/var\/spool\//)
		return ""
	if (!(path in members) && !wanted[path]++)
		print "wants", path
	return path in members ? members[path] : ""
}
function kind_of(path) {
	if ($2 != "root" && $1 ~ /^\/var\/spool\//)
		return "untrusted"
	return files_at(path) == " " path ? kind[path] : "absent"
}
function follow(path, is_sourced, depth,    its_kind, i) {
	its_kind = path ~ /^\// && place(path) != "" ? kind_of(path) : "absent"
	# A line of a script may also be an item in a list of directories.
	if (its_kind == "untrusted" && depth && !is_sourced && path !~ /bin\/|[.]sh$/)
		return
	if (its_kind == "untrusted" && unread == "")
		unread = path
	if (its_kind != "script" && !(is_sourced && its_kind == "text")) {
		has_gap = has_gap || is_sourced || its_kind == "untrusted"
	} else if (!followed[path]++ && depth < 3) {
		if (script == "")
			script = path
		for (i = 1; i <= line_count[path]; i++)
			take_line(text_of[path, i], path, depth + 1)
	}
}
# Only the first word of a command is followed. An argument could be a log or an archive, with text that any account has written.
function take_command(command, file, depth,    word, n, i, name, value) {
	sub(/^ *(\/usr\/bin\/)?flock +(-[nx] +)*\/[^ ]+/, "", command)
	n = split(command, word, " ")
	for (i = 1; i <= n && word[i] ~ /^"?[A-Za-z0-9_]+=|^(\/.*bin\/)?(nice|ionice|chronic|env|sh|bash)$|^(export|readonly|local|declare|exec|if|then|else|do|[!{]|[^(]*[)])$|^-?[cnrx]?[0-9]*$/; i++) {
		name = value = word[i]
		if (sub(/=.*/, "", name) && sub(/^[^=]*=/, "", value)) {
			# In a unit, the opening quote can come before the name. In an env file, a value can have blanks.
			value = expanded((sub(/^"/, "", name) ? "\"" : "") value)
			assign(name, kind[file] == "text" && i < n && word[i + 1] !~ /=/ && value != "*" ? "?" : value, file)
		}
	}
	if (word[i] ~ /^(echo|printf|logger)$/)
		return
	commands[++command_count] = command
	file_of[command_count] = file
	if (index(word[i], program) && word[i] !~ /borgmatic/ && depth == 0)
		uses_program = 1
	if (word[i] ~ /^["\047]?([.]|source)$/)
		follow(expanded(word[i + 1]), 1, depth)
	else if ((value = expanded(word[i])) ~ /^\// && value !~ "^(/usr)?/s?bin/|bin/(borgmatic|" program ")$")
		follow(value, 0, depth)
	for (n = i; ++n in word;) {
		name = word[n]
		if (word[i] == "read" || (word[i] == "for" && n == i + 1) || sub(/[+]?=.*/, "", name))
			variable[name] = "?"
	}
	if (sub(/[+]=.*/, "", word[i]))
		variable[word[i]] = "?"
}
function take_line(line, file, depth,    part, n, i) {
	line = without_secrets(line)
	sub(/ #.*/, "", line)
	if (depth && line ~ "[(=[](which |command -v |[\"\047])?(/[a-z/]*bin/)?" program "([ )\"\047]|$)")
		uses_program = 1
	# Never split a word: a part of a URL could have a password that place does not recognise.
	n = split(line, part, /[;&|]+( |$)/)
	for (i = 1; i <= n; i++)
		take_command(part[i], file, depth)
}'

find_suggestions='
# `password` is "*" if `env_file` has it, "<PATH" for a password file, "?" if it is computed, and "" if none is stated.
function suggest(name, user, password, env_file,    found, keys, k, line) {
	found["name"] = place(name)
	found["user"] = user
	found["hours"] = hours
	found["password_file"] = password ~ /^</ ? place(substr(password, 2)) : ""
	if (password == "*" || found["password_file"] != "")
		found["env_file"] = place(env_file)
	else if (password == "" && unread != "" && $2 != "root")
		found["env_file"] = unread
	else if (password == "" && program == "borg" && !has_gap)
		found["env_file"] = place(env_file != "" ? env_file : script)
	found["untrusted"] = $2 == "root" ? unread : ""

	line = $1
	split("name user env_file password_file hours untrusted", keys, " ")
	for (k = 1; k in keys; k++)
		if (found[keys[k]] != "")
			line = line " " keys[k] "=" found[keys[k]]
	if (!seen[line]++ && ++lines_of[$2] <= ($2 == "root" ? 12 : 3))
		print $3 + ($2 == "root" ? 0 : 100), line
}
function take_borgmatic_file(path, user,    i, line, indent, list_indent, names, count, passphrase) {
	passphrase = password
	for (i = 1; i <= line_count[path]; i++) {
		line = text_of[path, i]
		indent = match(line, /[^ ]/)
		if (indent < list_indent || (indent == list_indent && line !~ /^ *- /))
			list_indent = 0
		if (sub(/^ *encryption_pass(phrase|command): */, "", line)) {
			if (gsub(/^["\047][{]credential file |[}]["\047] *$/, "", line) == 2)
				passphrase = "<" line
			else
				passphrase = line !~ /^[*&!|>]|[{]/ ? "own" : password != "" ? password : "?"
			continue
		}
		sub(/ +(#.*)?$/, "", line)
		if (line ~ /!include/ && passphrase == "")
			passphrase = "?"
		if (sub(/^ *repositories: */, "", line)) {
			list_indent = indent
			gsub(/^[[] *| *[]]$/, "", line)
			names = names (line == "" ? "" : "," (line ~ /[{]/ ? "?" : line))
		} else if (list_indent && (sub(/^ *(- +)?path: +/, "", line) || (line !~ /^ *- +[a-z_]+:( |$)/ && sub(/^ *- +/, "", line)))) {
			names = names "," (line ~ /[,$]/ ? "?" : line)
		}
	}
	count = split(names == "" ? "?" : substr(names, 2), name_list, / *, */)
	for (i = 1; i <= count; i++)
		suggest(expanded(name_list[i]), user, passphrase == "own" ? "*" : passphrase, passphrase == "*" ? env_file : path)
}
# Without a file, borgmatic does nothing: its package enables a timer all the same.
function take_borgmatic(word, i, user,    paths, path, p, file, f) {
	while (++i in word)
		if (word[i] ~ /^(-c|--config)$/)
			while ((i + 1) in word && word[i + 1] ~ /^["\047]?[\/$~.]|[.]ya?ml["\047]?$/)
				paths = paths " " expanded(word[++i])
		else if (sub(/^--config=/, "", word[i]))
			paths = paths " " expanded(word[i])
	if (user != "root" || paths ~ / [^\/]|[^A-Za-z0-9_.\/:@+ -]/)
		return suggest("", user, "?", "")
	split(paths != "" ? paths : "/etc/borgmatic/config.yaml /etc/borgmatic.d /root/.config/borgmatic/config.yaml /root/.config/borgmatic.d", path, " ")
	for (p = 1; p in path; p++) {
		split(files_at(path[p]), file, " ")
		for (f = 1; f in file; f++) {
			unread = kind[file[f]] == "untrusted" ? file[f] : ""
			if (unread != "")
				suggest("", user, "?", "")
			else
				take_borgmatic_file(file[f], user)
		}
	}
}
# Note the repository and the password file of one run of the program. word[i] is the program.
function take_run(word, i, user,    name, file) {
	name = variable[program == "borg" ? "BORG_REPO" : "RESTIC_REPOSITORY"]
	while (++i in word) {
		if (program == "borg" && word[i] ~ /[^"\047]::|[^"\047]["\047]::/ && sub(/["\047]?::.*/, "", word[i]) && sub(/^["\047]?/, "", word[i]))
			name = expanded(word[i])
		else if (program == "restic" && (word[i - 1] ~ /^(-r|--repo)$/ || sub(/^--repo=/, "", word[i])))
			name = expanded(word[i])
		else if (program == "restic" && (word[i - 1] ~ /^(-p|--password-file)$/ || sub(/^--password-file=/, "", word[i])))
			file = "<" expanded(word[i])
	}
	if (!(name in user_of)) {
		user_of[name] = user
		runs[++run_count] = name
	}
	if (file != "")
		password_of[name] = file
}
function find_runs(    c, word, i, n, is_elsewhere, name) {
	for (c = 1; c <= command_count; c++) {
		n = split(commands[c], word, " ")
		for (i = 1; i <= n; i++) {
			name = word[i] ~ /^"?[$]/ ? expanded(word[i]) : word[i]
			if (name ~ "^[\"\047]?(/.*bin/)?" program "$") {
				take_run(word, i, is_elsewhere ? "" : $2)
				break
			} else if (program == "borg" && name ~ /(^|bin\/)borgmatic$/) {
				take_borgmatic(word, i, is_elsewhere ? "" : $2)
				uses_borgmatic = 1
				break
			}
			# The rest runs under another account, or on another machine. A job that is not one of root
			# must never lead to a declaration for any account but its own.
			if ($2 == "root" && word[i] ~ /(^|bin\/)(su|sudo|runuser|setpriv|doas|ssh|docker|podman|pct)$/)
				is_elsewhere = is_elsewhere == "" ? c : is_elsewhere
		}
		# In a script, that ends with the command, unless a quotation or a here-document goes on.
		if (is_elsewhere == c && file_of[c] != $1 && commands[c] !~ /<</ && split(commands[c], word, /["\047]/) % 2)
			is_elsewhere = ""
	}
}
function take_job(    text, c, r) {
	split("", variable)
	split("", followed)
	split("", user_of)
	split("", password_of)
	password = env_file = script = unread = ""
	command_count = run_count = uses_program = uses_borgmatic = has_gap = 0
	take_line($4, $1, 0)
	take_line($5, $1, 0)

	# A weekly prune or check says nothing about how old a backup may be.
	text = tolower($1)
	for (c = 1; c <= command_count; c++)
		text = text " " commands[c] " "
	hours = $3 > 1 && (text !~ /prune|forget|check|compact/ || text ~ / (backup|create) /) ? $3 * 24 + 2 : ""

	find_runs()
	for (r = 1; r <= run_count; r++)
		if (runs[r] != "" || run_count == 1)
			suggest(runs[r], user_of[runs[r]], runs[r] in password_of ? password_of[runs[r]] : password, env_file)
	# A file that was not read may use the program. But the backup units of packages save things like the dpkg database.
	text = tolower($1 " " $5)
	if (unread != "" && (index(text, program) || (text ~ /backup/ && text !~ /restic|borg|vzdump|^(\/usr)?\/lib\//)))
		uses_program = 1
	if (uses_program && !run_count && !uses_borgmatic)
		suggest(variable[program == "borg" ? "BORG_REPO" : "RESTIC_REPOSITORY"], $2, password, env_file)
}
$1 == "file" {
	members[$2] = members[$2] ($3 == "" ? "" : " " $3)
	kind[$3] = $4
	line_count[$3] = is_continued = 0
}
$1 == "line" {
	if (!is_continued)
		text_of[$2, ++line_count[$2]] = ""
	is_continued = sub(/\\ ?$/, "", $3)
	text_of[$2, line_count[$2]] = text_of[$2, line_count[$2]] $3
}
$1 != "file" && $1 != "line" && NF == 5 { take_job() }'

print_suggestions=$find_values$follow_files$find_suggestions
