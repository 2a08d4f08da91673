state: unknown
summary: "paths: is not installed; ls did not list the paths"
