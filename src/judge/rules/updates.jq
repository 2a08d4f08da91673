# The planner of updates is C: see judge/updates/plan.h. judge/jq/program.h explains the call.
def plan_packages: ["plan_packages", .] | debug | input;
def plan_images: ["plan_images", .] | debug | input;
