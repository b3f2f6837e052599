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
  <artifactId>sim</artifactId>
  <name>sim</name>
  <description>seeded simulations</description>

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
      <artifactId>block-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>net.statemesh</groupId>
      <artifactId>health-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>net.statemesh</groupId>
      <artifactId>lachesis-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>net.statemesh</groupId>
      <artifactId>chain-simulator</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-dependencies</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
