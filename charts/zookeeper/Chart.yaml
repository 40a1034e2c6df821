apiVersion: v2
name: zookeeper
description: Highly available Apache ZooKeeper without an operator, CRDs or sidecars.
type: application
version: 0.7.0
# ZooKeeper's version, then Arkeeper's. It is also the image's tag.
appVersion: 3.10.0-0.7.0
# 1.21 has policy/v1; "-0" also accepts vendors' versions such as v1.31.4-eks-1.
kubeVersion: ">=1.21.0-0"
keywords:
  - zookeeper
  - coordination
  - quorum
  - high-availability
  - air-gapped
annotations:
  # The images of this chart, for tools that mirror a chart together with them.
  images: |
    - name: zookeeper
      image: arkeeper/zookeeper:3.10.0-0.7.0
  artifacthub.io/category: database
  artifacthub.io/license: Apache-2.0
  artifacthub.io/images: |
    - name: zookeeper
      image: arkeeper/zookeeper:3.10.0-0.7.0
