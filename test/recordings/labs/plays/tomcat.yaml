The nodes have no Tomcat.
