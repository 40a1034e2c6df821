<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.arkeeper</groupId>
        <artifactId>arkeeper</artifactId>
        <version>0.7.0</version>
    </parent>
    <artifactId>arkeeper-charts</artifactId>
    <name>Arkeeper charts</name>
    <description>Tests of the Helm chart in charts/zookeeper: rendered in process and by the real Helm, compared as whole objects.</description>

    <dependencies>
        <dependency>
            <!-- Says what the certificates that the chart makes are worth. -->
            <groupId>io.arkeeper</groupId>
            <artifactId>arkeeper-core</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.marcnuri.helm-java</groupId>
            <artifactId>helm-java</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.marcnuri.helm-java</groupId>
            <artifactId>linux-amd64</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.kubernetes</groupId>
            <artifactId>client-java-api</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.yaml</groupId>
            <artifactId>snakeyaml</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <profiles>
        <profile>
            <id>test-support</id>
            <activation>
                <property>
                    <name>!maven.test.skip</name>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>io.arkeeper</groupId>
                    <artifactId>arkeeper-testing</artifactId>
                    <version>${project.version}</version>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
