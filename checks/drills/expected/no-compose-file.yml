state: ok
summary: "1 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: suggestion
  text: "restored in 4 minutes from the backup of 2027-01-01, with 40 tables, 200 files, 1 page, but the backup lacks .env, compose.yaml"
