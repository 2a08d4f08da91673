state: ok
summary: "0 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: suggestion
  text: "not testable: cannot tell which directory of the backup is wiki_images: give the job its absolute path"
