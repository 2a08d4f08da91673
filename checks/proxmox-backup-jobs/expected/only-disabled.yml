state: warn
summary: "no job backs up 302"
columns:
  nightly: {id: job/nightly}
  spare: {id: job/spare}
  guest 302: {id: guest/302, by: no job, backup: no job}
