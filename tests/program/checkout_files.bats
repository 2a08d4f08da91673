#!/usr/bin/env bats
# What the server makes of the files that a commit changes. The checkout is a stand-in, whose step copies new.env over .env.

load ../tools/case.sh
load ../tools/files.sh

setup()
{
	start_case
	cd "$tmp/data"
	rm steps
	cp -rL --no-preserve=mode "$src/steps" .
	sed -i '/^need_root$/d' steps/checkout.sh
	cat >>steps/checkout.sh <<-END
		do_state() { :; }
		do_show() { echo "text public =\$(encode <"\$object/.env") =\$(encode <$tmp/new.env) .env"; }
		do_save() { echo "\$object/.env:\$(content_id "\$object/.env")" >"\$dir/watched"; }
		do_apply() { cp $tmp/new.env "\$object/.env"; echo "result\$(print_result)"; }
	END
	printf '%s\n' 'COLOUR="hunter2"' 'KEY="first line' HUNTER3== 'HUNTER4="' >"$tmp/new.env"
	make_files_estate
	commit=a$(printf '0%.0s' {1..39})
}

pull() { review "$(propose "{checkout: $tmp/box, from: $commit, to: $commit, host: a, reason: r}")"; }

@test "of a private env file, the review has only names, and the reference follows" {
	pull
	has "$(tr -s ' \n!' ' ' <<<"$view")" 'among the changed variables: COLOUR, KEY, TOKEN'
	lacks "${view,,}" hunter
	approve_reviewed P-1 a
	is_ok
}

@test "an edit from before the commit stays drift" {
	echo EARLIER=1 >>"$box/.env"
	pull
	approve_reviewed P-1 a
	has "$(drift)" "$box/.env"
}
