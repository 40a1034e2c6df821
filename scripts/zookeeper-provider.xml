<?xml version="1.0" encoding="UTF-8"?>
<!-- ZooKeeper's own Prometheus provider, which bench-load measures beside members; nothing of the product needs it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.arkeeper</groupId>
        <artifactId>arkeeper</artifactId>
        <version>0.2.0</version>
        <relativePath>../pom.xml</relativePath>
    </parent>
    <artifactId>zookeeper-provider</artifactId>
    <packaging>pom</packaging>
    <dependencies>
        <dependency>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>zookeeper-prometheus-metrics</artifactId>
            <version>3.9.4</version>
            <exclusions>
                <exclusion> <!-- the servers use the members' jars -->
                    <groupId>org.apache.zookeeper</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency> <!-- part of ZooKeeper's distribution, but not of a member's -->
            <groupId>org.eclipse.jetty</groupId>
            <artifactId>jetty-servlet</artifactId>
            <version>9.4.58.v20250814</version>
        </dependency>
    </dependencies>
</project>
