about: one scan had no results, and another had only errors
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  tasks:
    exit: 0
    stdout: |
      <get_tasks_response status="200" status_text="OK">
      <task><name>Servers</name><usage_type>scan</usage_type><status>Done</status><last_report><report><scan_end>2026-11-20T03:22:00+01:00</scan_end><severity>-99.0</severity></report></last_report></task>
      <task><name>Printers</name><usage_type>scan</usage_type><status>Done</status><last_report><report><scan_end>2026-11-20T03:22:00+01:00</scan_end><severity>-3.0</severity></report></last_report></task>
      </get_tasks_response>
