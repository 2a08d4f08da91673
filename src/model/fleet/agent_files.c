#include "config.h"

#include "model/fleet/agent_files.h"

#include <string.h>
#include <strings.h>

static const char *const run[] = {".mcp.json", "mcp.json", ".claude", ".claude-plugin", ".codex",
	".cursor", ".gemini", ".opencode", "opencode.json", "opencode.jsonc", ".aider.conf.yml",
	".continue", ".windsurf", ".vscode", ".zed", ".devcontainer", ".envrc", "hooks",
	"hooks.json", ".githooks", ".husky", ".pre-commit-config.yaml", "lefthook.yml", NULL};
static const char *const instruct[] = {"AGENTS.md", "AGENTS.override.md", "CLAUDE.md",
	"CLAUDE.local.md", "GEMINI.md", ".agents", ".cursorrules", "copilot-instructions.md", NULL};

/* True if any path component is in `names`. Ignore case, as some file systems do. */
static bool has_part(const char *path, const char *const *names)
{
	for (size_t n; *path; path += n + (path[n] == '/')) {
		n = strcspn(path, "/");
		for (size_t i = 0; names[i]; i++)
			if (strlen(names[i]) == n && !strncasecmp(path, names[i], n))
				return true;
	}
	return false;
}

const char *agent_file_warning(const char *path)
{
	if (has_part(path, run))
		return "this can run programs as whoever starts an agent or editor in a clone";
	return has_part(path, instruct) ? "agents follow what this file says" : NULL;
}
