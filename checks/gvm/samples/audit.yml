about: an audit has no severity, and a first scan is being processed
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  tasks:
    exit: 0
    stdout: |
      <get_tasks_response status="200" status_text="OK">
      <task><name>Policy</name><usage_type>audit</usage_type><status>Done</status><last_report><report><scan_end>2026-11-20T03:22:00+01:00</scan_end><compliance_count><yes>9</yes><no>0</no><incomplete>0</incomplete></compliance_count></report></last_report></task>
      <task><name>Servers</name><usage_type>scan</usage_type><status>Processing</status></task>
      </get_tasks_response>
