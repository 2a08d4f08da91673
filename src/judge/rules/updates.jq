# The planner of updates is C: see judge/updates/plan.h. judge/jq/program.h explains the call.
def plan_packages: ["plan_packages", .] | debug | input;
def plan_images: ["plan_images", .] | debug | input;

# Word a fact of a step by these texts; see FACTS in opsdeck-step(5). Any other text stays as it is.
# A secret that was hidden at its end may have taken the last quote with it.
def step_words($texts):
  def worded($depth): . as $text
    | [capture("^(fact )?(?<code>[a-z0-9-]+)(?<fields>( [a-z]+=\"[^\"]*\"?)*)$")][0] as $fact
    | ([$fact.fields // "" | capture(" (?<key>[a-z]+)=\"(?<value>[^\"]*)"; "g")] | from_entries) as $fields
    | $texts[$fact.code // ""]
    | if . == null or $depth > 4 then $text
      else gsub("(?<brace>[{}])\\k<brace>|[{](?<name>[a-z]+)(?<nested>:fact)?[}]"; . as $at
        | .brace // ($fields[.name] // "?" | gsub("%22"; "\"") | gsub("%25"; "%") | if $at.nested then worded($depth + 1) else . end))
      end;
  worded(0);
