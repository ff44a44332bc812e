# Written by Howdah. Changes are overwritten by the next deployment.
route:
  receiver: none
  group_by:
    - "..."
  group_wait: 10s
  group_interval: 30s
  routes:
    - matchers:
        - test_receiver="email"
      receiver: email
      group_wait: 0s
      group_interval: 10s
    - matchers:
        - test_receiver="webhook"
      receiver: webhook
      group_wait: 0s
      group_interval: 10s
    - matchers:
        - test_receiver="slack"
      receiver: slack
      group_wait: 0s
      group_interval: 10s
    - matchers:
        - test_receiver="pagerduty"
      receiver: pagerduty
      group_wait: 0s
      group_interval: 10s
    - matchers:
        - test_receiver="heartbeat"
      receiver: heartbeat
      group_wait: 0s
      group_interval: 10s
    - matchers:
        - severity="problem"
      receiver: email
      repeat_interval: 4h
      continue: true
    - matchers:
        - severity="warning"
      receiver: email
      repeat_interval: 24h
      continue: true
    - matchers:
        - severity="problem"
      receiver: webhook
      repeat_interval: 4h
      continue: true
    - matchers:
        - severity="warning"
      receiver: webhook
      repeat_interval: 24h
      continue: true
    - matchers:
        - severity="problem"
      receiver: slack
      repeat_interval: 4h
      continue: true
    - matchers:
        - severity="warning"
      receiver: slack
      repeat_interval: 24h
      continue: true
    - matchers:
        - severity="problem"
      receiver: pagerduty
      repeat_interval: 4h
      continue: true
    - matchers:
        - severity="heartbeat"
      receiver: heartbeat
      repeat_interval: 45s
      continue: true
inhibit_rules:
  - source_matchers:
      - severity="problem"
    target_matchers:
      - severity="warning"
    equal:
      - alertname
      - host
      - mountpoint
      - resource
      - database
      - repo
      - sequence
      - setting
receivers:
  - name: none
  - name: email
    email_configs:
      - to: dba@example.net, oncall@example.net
        from: howdah@example.net
        smarthost: smtp.example.net:587
        hello: lb1
        require_tls: true
        headers:
          Subject: "[{{ if eq .Status \"firing\" }}{{ .CommonLabels.severity | toUpper }}{{ else }}RESOLVED{{ end }}] {{ or .CommonLabels.cluster .CommonAnnotations.cluster }}, {{ or .CommonLabels.host .CommonAnnotations.host \"whole cluster\" }}: {{ .CommonAnnotations.summary }}"
        html: ""
        text: "Cluster: {{ or .CommonLabels.cluster .CommonAnnotations.cluster }}\nHost: {{ or .CommonLabels.host .CommonAnnotations.host \"whole cluster\" }}\nProblem: {{ .CommonAnnotations.summary }}\n{{ if eq .Status \"firing\" }}Next step: {{ .CommonAnnotations.next_step }}{{ else }}This problem is resolved.{{ end }}\n\nAlert {{ .CommonLabels.alertname }}, since {{ range .Alerts }}{{ .StartsAt.UTC.Format \"2006-01-02 15:04:05\" }}{{ end }} UTC, reported by {{ .CommonLabels.monitor }}"
        auth_username: alerts
        send_resolved: true
        auth_password: •••••
  - name: webhook
    webhook_configs:
      - send_resolved: true
        url: •••••
  - name: slack
    slack_configs:
      - username: Howdah
        color: "{{ if eq .Status \"resolved\" }}good{{ else if eq .CommonLabels.severity \"problem\" }}danger{{ else }}warning{{ end }}"
        title: "[{{ if eq .Status \"firing\" }}{{ .CommonLabels.severity | toUpper }}{{ else }}RESOLVED{{ end }}] {{ or .CommonLabels.cluster .CommonAnnotations.cluster }}, {{ or .CommonLabels.host .CommonAnnotations.host \"whole cluster\" }}: {{ .CommonLabels.alertname }}"
        title_link: ""
        fallback: "[{{ if eq .Status \"firing\" }}{{ .CommonLabels.severity | toUpper }}{{ else }}RESOLVED{{ end }}] {{ or .CommonLabels.cluster .CommonAnnotations.cluster }}, {{ or .CommonLabels.host .CommonAnnotations.host \"whole cluster\" }}: {{ .CommonAnnotations.summary | reReplaceAll \"&\" \"&amp;\" | reReplaceAll \"<\" \"&lt;\" | reReplaceAll \">\" \"&gt;\" }}"
        text: "Cluster: {{ or .CommonLabels.cluster .CommonAnnotations.cluster }}\nHost: {{ or .CommonLabels.host .CommonAnnotations.host \"whole cluster\" }}\nProblem: {{ .CommonAnnotations.summary | reReplaceAll \"&\" \"&amp;\" | reReplaceAll \"<\" \"&lt;\" | reReplaceAll \">\" \"&gt;\" }}\n{{ if eq .Status \"firing\" }}Next step: {{ .CommonAnnotations.next_step | reReplaceAll \"&\" \"&amp;\" | reReplaceAll \"<\" \"&lt;\" | reReplaceAll \">\" \"&gt;\" }}{{ else }}This problem is resolved.{{ end }}\n\nAlert {{ .CommonLabels.alertname }}, since {{ range .Alerts }}{{ .StartsAt.UTC.Format \"2006-01-02 15:04:05\" }}{{ end }} UTC, reported by {{ .CommonLabels.monitor }}"
        send_resolved: true
        api_url: •••••
  - name: pagerduty
    pagerduty_configs:
      - client: Howdah
        client_url: ""
        description: "[{{ if eq .Status \"firing\" }}{{ .CommonLabels.severity | toUpper }}{{ else }}RESOLVED{{ end }}] {{ or .CommonLabels.cluster .CommonAnnotations.cluster }}, {{ or .CommonLabels.host .CommonAnnotations.host \"whole cluster\" }}: {{ .CommonAnnotations.summary }} Next step: {{ .CommonAnnotations.next_step }}"
        severity: critical
        group: "{{ or .CommonLabels.cluster .CommonAnnotations.cluster }}"
        component: "{{ or .CommonLabels.host .CommonAnnotations.host \"whole cluster\" }}"
        class: "{{ .CommonLabels.alertname }}"
        details:
          firing: "Cluster: {{ or .CommonLabels.cluster .CommonAnnotations.cluster }}\nHost: {{ or .CommonLabels.host .CommonAnnotations.host \"whole cluster\" }}\nProblem: {{ .CommonAnnotations.summary }}\n{{ if eq .Status \"firing\" }}Next step: {{ .CommonAnnotations.next_step }}{{ else }}This problem is resolved.{{ end }}\n\nAlert {{ .CommonLabels.alertname }}, since {{ range .Alerts }}{{ .StartsAt.UTC.Format \"2006-01-02 15:04:05\" }}{{ end }} UTC, reported by {{ .CommonLabels.monitor }}"
          resolved: ""
        send_resolved: true
        routing_key: •••••
  - name: heartbeat
    webhook_configs:
      - send_resolved: false
        url: •••••
