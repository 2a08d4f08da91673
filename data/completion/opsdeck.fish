# Completion for fish. Where opsdeck has no candidates, file names are offered.
function __opsdeck_candidates
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    $words[1] complete -- $words[2..-1] "$current" 2>/dev/null
    or __fish_complete_path "$current"
end
complete -c opsdeck -f -a '(__opsdeck_candidates)'
