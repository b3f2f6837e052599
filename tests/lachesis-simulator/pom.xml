<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>net.statemesh</groupId>
    <artifactId>statemesh</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lachesis-simulator</artifactId>
  <name>lachesis-simulator</name>
  <description>a network of validators in virtual time, from one seed</description>

  <properties>
    <test.optimizingCompiler>true</test.optimizingCompiler>
  </properties>

  <dependencies>
    <dependency>
      <groupId>net.statemesh</groupId>
      <artifactId>simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>net.statemesh</groupId>
      <artifactId>lachesis</artifactId>
    </dependency>
  </dependencies>
</project>
