state: ok
summary: '2026-11-22: curl 7.88.1-10 → 7.88.1-11'
facts: {last: 1795311000}
