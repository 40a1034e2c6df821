{{- if and .Values.server (eq (int .Values.servers) 4) }}
{{- fail "2 problems:\n- unknown value 'server': did you mean 'servers'?\n- servers is 4, expected one of 1, 3, 5, 7; the default is 3" }}
{{- end }}
{{- if eq (int .Values.clientPort) (int .Values.httpPort) }}
{{- fail "clientPort and httpPort are both the same, expected different ports; change one" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-zookeeper
data:
  member.properties: |
    service={{ .Release.Name }}-zookeeper-headless
    clientPort={{ .Values.clientPort }}
    httpPort={{ .Values.httpPort }}
  ensemble.properties: |
    servers={{ .Values.servers }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-zookeeper
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-zookeeper-headless
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-zookeeper
spec:
  minAvailable: {{ sub (int .Values.servers) 1 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-zookeeper
spec:
  serviceName: {{ .Release.Name }}-zookeeper-headless
  replicas: {{ .Values.servers }}
  template:
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: zookeeper
          args: [-Xmx32m, io.arkeeper.cli.testing.FakeMember, {{ .Values.behaviour | quote }}, "heap={{ .Values.heap }}"]
          env:
            - name: ARKEEPER_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ARKEEPER_CONFIG
              value: /etc/arkeeper
            - name: ARKEEPER_DATA
              value: /var/lib/zookeeper
          ports:
            - name: client
              containerPort: {{ .Values.clientPort }}
            - name: http
              containerPort: {{ .Values.httpPort }}
          startupProbe:
            httpGet:
              path: /startupz
              port: http
            periodSeconds: 1
            failureThreshold: 600
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 1
            timeoutSeconds: 5 # one late answer on a busy machine must not count
            failureThreshold: 1
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 1
            timeoutSeconds: 5 # one late answer on a busy machine must not count
            failureThreshold: 1
          volumeMounts:
            - name: datadir
              mountPath: /var/lib/zookeeper
            - name: config
              mountPath: /etc/arkeeper
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: config
          configMap:
            name: {{ .Release.Name }}-zookeeper
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: datadir
