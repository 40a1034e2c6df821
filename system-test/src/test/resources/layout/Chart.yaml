apiVersion: v2
name: layout
version: 1.0.0
description: Stock servers in a release of Helm, with the folders, users and claims that the values give them.
