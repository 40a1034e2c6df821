enabled: true
image: "" # the members' image, which contains the stock server
replicas: 3
claims: [{name: data, path: /data}]
dataDir: /data
dataLogDir: /data
lines: [] # more of zoo.cfg
startsAsRoot: false # and then changes the user, as the official image does
