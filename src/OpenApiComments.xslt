<!-- Keeps the XML comments of types and properties. Directory.Build.targets says why. -->
<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform">
  <xsl:template match="/doc">
    <doc>
      <members>
        <xsl:copy-of select="members/member[starts-with(@name, 'T:') or starts-with(@name, 'P:')]" />
      </members>
    </doc>
  </xsl:template>
</xsl:stylesheet>
