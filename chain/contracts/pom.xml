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
  <artifactId>contracts</artifactId>
  <name>contracts</name>
  <description>The system contracts: their bytecode, and the calls to them.</description>

  <properties>
    <test.optimizingCompiler>true</test.optimizingCompiler>
  </properties>

  <dependencies>
    <dependency>
      <groupId>net.statemesh</groupId>
      <artifactId>vdf</artifactId>
    </dependency>
    <dependency>
      <groupId>net.statemesh</groupId>
      <artifactId>evm</artifactId>
    </dependency>
    <dependency>
      <groupId>com.esaulpaugh</groupId>
      <artifactId>headlong</artifactId>
      <version>13.3.1</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>

    <dependency>
      <groupId>net.statemesh</groupId>
      <artifactId>machine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.statemesh</groupId>
      <artifactId>simulator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
