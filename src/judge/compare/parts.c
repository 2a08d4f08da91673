#include "config.h"

#include "judge/compare/parts.h"

#include "base/strs.h"

const struct reference_file *compare_ref(const struct compare_input *in, const char *path)
{
	return reference_files_find(in->refs, in->ref_count, path);
}

const struct compare_read *compare_find_read(const struct compare_input *in, const char *command)
{
	for (size_t i = 0; i < in->read_count; i++)
		if (str_eq(in->reads[i].command, command))
			return &in->reads[i];
	return NULL;
}
