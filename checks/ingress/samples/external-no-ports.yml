about: 'Kubernetes 1.34, addresses set by hand: an ExternalName service without ports'
origin: made
now: '2026-12-25T10:13:47Z'
samples:
  k3s:
    status: absent
  admin:
    status: absent
  kubectl:
    exit: 0
    stdout: |
      {"apiVersion":"v1","items":[{"apiVersion":"networking.k8s.io/v1","kind":"Ingress","metadata":{"creationTimestamp":"2026-12-25T10:13:47Z","generation":1,"name":"files","namespace":"default","resourceVersion":"324","uid":"b530b4ee-7b5d-429f-8769-37c526d89372"},"spec":{"ingressClassName":"nginx","rules":[{"host":"files.example.org","http":{"paths":[{"backend":{"service":{"name":"nas","port":{"number":80}}},"path":"/","pathType":"Prefix"}]}}]},"status":{"loadBalancer":{"ingress":[{"ip":"192.0.2.80"}]}}},{"apiVersion":"networking.k8s.io/v1","kind":"IngressClass","metadata":{"creationTimestamp":"2026-12-25T10:13:47Z","generation":1,"name":"nginx","resourceVersion":"322","uid":"efd8409e-7762-4a01-b8bd-b012ab5be6f6"},"spec":{"controller":"k8s.io/ingress-nginx"}},{"apiVersion":"v1","kind":"Service","metadata":{"creationTimestamp":"2026-12-25T10:13:16Z","labels":{"component":"apiserver","provider":"kubernetes"},"name":"kubernetes","namespace":"default","resourceVersion":"197","uid":"5f97f4c6-d215-4810-972a-05d6900297d9"},"spec":{"clusterIP":"10.96.0.1","clusterIPs":["10.96.0.1"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"https","port":443,"protocol":"TCP","targetPort":6443}],"sessionAffinity":"None","type":"ClusterIP"},"status":{"loadBalancer":{}}},{"apiVersion":"v1","kind":"Service","metadata":{"creationTimestamp":"2026-12-25T10:13:46Z","labels":{"app":"nas"},"name":"nas","namespace":"default","resourceVersion":"319","uid":"aab99587-cab9-4dd8-a4ce-792182637abf"},"spec":{"externalName":"nas.example.org","selector":{"app":"nas"},"sessionAffinity":"None","type":"ExternalName"},"status":{"loadBalancer":{}}}],"kind":"List","metadata":{"resourceVersion":""}}
