state: warn
summary: "mc0: corrected memory errors: plan to replace the module; mc0/rank0: corrected memory errors in DIMM_A1: plan to replace the module; rasdaemon DIMM_A1: corrected memory errors: plan to replace the module"
items:
- name: mc0
  state: warn
  text: "corrected memory errors: plan to replace the module"
- name: mc0/rank0
  state: warn
  text: "corrected memory errors in DIMM_A1: plan to replace the module"
- name: rasdaemon DIMM_A1
  state: warn
  text: "corrected memory errors: plan to replace the module"
