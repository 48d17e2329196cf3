<!-- `mvn install` builds the library and the jars. It needs JDK 25, Maven 3.10, Go and a C compiler. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <groupId>io.github.eventbroker</groupId>
    <artifactId>eventbroker</artifactId>
    <version>0.7.0</version>

    <name>EventBroker</name>
    <description>An event broker in memory, in a file or on a cluster: bounded partitioned logs with consumer groups</description>
    <licenses>
        <license>
            <name>MIT</name>
            <url>https://opensource.org/license/mit</url>
        </license>
        <license>
            <name>Apache-2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0</url>
            <comments>Applies to parts of the native library: see META-INF/NOTICES.</comments>
        </license>
        <license>
            <name>BSD-3-Clause</name>
            <url>https://opensource.org/license/bsd-3-clause</url>
            <comments>Applies to parts of the native library: see META-INF/NOTICES.</comments>
        </license>
    </licenses>
    <developers>
        <developer>
            <name>The EventBroker authors</name>
        </developer>
    </developers>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <!-- With a fixed time, the same sources give the same jars. -->
        <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
        <eventbroker.root>${project.basedir}/../..</eventbroker.root>
        <eventbroker.build>${eventbroker.root}/build/maven</eventbroker.build>
        <!-- The profiles change these three. With an empty name, Go builds for its own processor. -->
        <eventbroker.system>linux</eventbroker.system>
        <eventbroker.processor>${os.arch}</eventbroker.processor>
        <eventbroker.goarch/>
    </properties>

    <profiles>
        <profile>
            <id>windows</id>
            <activation><os><family>windows</family></os></activation>
            <properties><eventbroker.system>windows</eventbroker.system></properties>
        </profile>
        <profile>
            <id>darwin</id>
            <activation><os><family>mac</family></os></activation>
            <properties><eventbroker.system>darwin</eventbroker.system></properties>
        </profile>
        <profile>
            <id>amd64</id>
            <activation><os><arch>amd64</arch></os></activation>
            <properties>
                <eventbroker.processor>x86_64</eventbroker.processor>
                <eventbroker.goarch>amd64</eventbroker.goarch>
            </properties>
        </profile>
        <profile> <!-- the name on macOS, also under Rosetta -->
            <id>x86_64</id>
            <activation><os><arch>x86_64</arch></os></activation>
            <properties><eventbroker.goarch>amd64</eventbroker.goarch></properties>
        </profile>
        <profile>
            <id>aarch64</id>
            <activation><os><arch>aarch64</arch></os></activation>
            <properties><eventbroker.goarch>arm64</eventbroker.goarch></properties>
        </profile>
    </profiles>

    <dependencies>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <version>6.1.3</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <directory>${eventbroker.build}</directory>
        <resources>
            <resource>
                <directory>${project.build.directory}/native</directory>
                <includes><include>*/libeventbroker.so.2</include><include>*/eventbroker-2.dll</include></includes>
                <targetPath>io/github/eventbroker</targetPath>
            </resource>
            <resource>
                <directory>${eventbroker.root}</directory>
                <includes><include>LICENSE</include></includes>
                <targetPath>META-INF</targetPath>
            </resource>
            <resource>
                <directory>${eventbroker.root}/cabi</directory>
                <includes><include>NOTICES</include></includes>
                <targetPath>META-INF</targetPath>
            </resource>
        </resources>

        <plugins>
            <plugin>
                <artifactId>maven-enforcer-plugin</artifactId>
                <version>3.8.0</version>
                <configuration>
                    <rules>
                        <requireMavenVersion>
                            <version>[3.10,)</version>
                            <message>This needs Maven 3.10 or later, but ${maven.home} is ${maven.version}.</message>
                        </requireMavenVersion>
                        <requireJavaVersion>
                            <version>[25,)</version>
                            <message>This needs JDK 25 or later, but ${java.home} is ${java.version}: set JAVA_HOME.</message>
                        </requireJavaVersion>
                        <evaluateBeanshell> <!-- From 1.21 on, Go fetches the version in go.mod, or names it. -->
                            <condition>
                                try {
                                    go = Runtime.getRuntime().exec("go version");
                                    return new Scanner(go.getInputStream()).findInLine("go1[.](1?[0-9]|20)[^0-9]") == null;
                                } catch (IOException missing) {
                                    return false;
                                }
                            </condition>
                            <message>Go is missing or too old; install Go 1.27 or later (https://go.dev/doc/install)</message>
                        </evaluateBeanshell>
                    </rules>
                </configuration>
                <executions><execution><goals><goal>enforce</goal></goals></execution></executions>
            </plugin>
            <plugin> <!-- builds the library for this JDK, for example in native/linux-x86_64 -->
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <version>3.8.1</version>
                <executions>
                    <execution>
                        <id>library</id>
                        <phase>generate-resources</phase>
                        <goals><goal>exec</goal></goals>
                        <configuration>
                            <skip>false</skip> <!-- even with -Dexec.skip, because the jar needs the library -->
                            <executable>go</executable>
                            <workingDirectory>${eventbroker.root}</workingDirectory>
                            <environmentVariables><GOWORK>off</GOWORK></environmentVariables>
                            <arguments>
                                <argument>run</argument> <!-- with the library's flags, so that Go compiles once -->
                                <argument>-trimpath</argument>
                                <argument>-buildmode=pie</argument>
                                <argument>./cabi/buildlib</argument>
                                <argument>-target=${eventbroker.system}/${eventbroker.goarch}</argument>
                                <argument>${project.build.directory}/native/${eventbroker.system}-${eventbroker.processor}</argument>
                            </arguments>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>3.16.0</version>
                <configuration>
                    <compilerArgs><arg>-Xlint:all,-restricted</arg><arg>-Werror</arg></compilerArgs>
                    <useModulePath>false</useModulePath> <!-- for the tests -->
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>3.7.0</version>
                <configuration>
                    <argLine>--enable-native-access=ALL-UNNAMED</argLine>
                    <useModulePath>false</useModulePath> <!-- tests pass their class path to other JVMs -->
                    <failIfNoTests>true</failIfNoTests>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-source-plugin</artifactId>
                <version>3.5.0</version>
                <configuration><excludes><exclude>**/*.so.2</exclude><exclude>**/*.dll</exclude></excludes></configuration>
                <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
            </plugin>
            <plugin>
                <artifactId>maven-javadoc-plugin</artifactId>
                <version>3.12.0</version>
                <configuration>
                    <doclint>all,-missing</doclint>
                    <failOnWarnings>true</failOnWarnings>
                </configuration>
                <executions><execution><goals><goal>jar</goal></goals></execution></executions>
            </plugin>
            <plugin> <!-- `mvn spotless:apply` formats the code, and `mvn spotless:check` checks the format -->
                <groupId>com.diffplug.spotless</groupId>
                <artifactId>spotless-maven-plugin</artifactId>
                <version>3.12.0</version>
                <configuration>
                    <baseDir>${eventbroker.root}</baseDir>
                    <lineEndings>UNIX</lineEndings>
                    <upToDateChecking><enabled>false</enabled></upToDateChecking>
                    <java>
                        <includes>
                            <include>bindings/java/**/*.java</include>
                            <include>conformance/adapters/java/**/*.java</include>
                        </includes>
                        <excludes> <!-- generated -->
                            <exclude>**/eventbroker/Abi.java</exclude>
                            <exclude>**/eventbroker/Blocked.java</exclude>
                            <exclude>**/eventbroker/GroupRecordStatus.java</exclude>
                            <exclude>**/eventbroker/GroupStatus.java</exclude>
                            <exclude>**/eventbroker/HeadStatus.java</exclude>
                            <exclude>**/eventbroker/PendingRecord.java</exclude>
                            <exclude>**/eventbroker/Problem.java</exclude>
                            <exclude>**/eventbroker/RecordStatus.java</exclude>
                            <exclude>**/eventbroker/Results.java</exclude>
                            <exclude>**/eventbroker/TopicHistory.java</exclude>
                            <exclude>**/eventbroker/TopicStatus.java</exclude>
                        </excludes>
                        <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
                    </java>
                </configuration>
            </plugin>
            <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
            <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
            <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
            <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
            <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        </plugins>
    </build>
</project>
