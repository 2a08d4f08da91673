#include "config.h"

#include "base/codec/ssh_config.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"

/* Split an ssh_config line into words as ssh does, honouring quotes, backslashes and comments. */
static void split_arguments(struct strs *words, const char *s)
{
	while (*(s += strspn(s, " \t\r\f")) && *s != '#') {
		struct buf word = {0};
		char quote = '\0';

		for (; *s && (quote || !strchr(" \t\r\f", *s)); s++) {
			if (*s == '\\' && s[1] && strchr("\"'\\ ", s[1]))
				buf_addc(&word, *++s);
			else if (quote ? *s == quote : *s == '"' || *s == '\'')
				quote = quote ? '\0' : *s;
			else
				buf_addc(&word, *s);
		}
		strs_take(words, buf_take(&word));
	}
}

char *ssh_config_split(struct strs *words, const char *line)
{
	struct buf keyword = {0};

	for (line += strspn(line, " \t\r\f"); !strchr(" \t\r\f=\"", *line); line++)
		buf_addc(
			&keyword, (char)(*line >= 'A' && *line <= 'Z' ? *line - 'A' + 'a' : *line));
	line += strspn(line, " \t\r\f");
	split_arguments(words, line + (*line == '='));
	return buf_take(&keyword);
}

char *ssh_config_value(const char *answer, const char *key)
{
	size_t n = strlen(key);

	for (; *answer; answer += strcspn(answer, "\n"), answer += *answer == '\n')
		if (!strncmp(answer, key, n) && answer[n] == ' ')
			return xstrndup(answer + n + 1, strcspn(answer + n + 1, "\n"));
	return NULL;
}
