<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The installer says what matters in its own lines. Without this file, its libraries would log every request. -->
<configuration>
  <root level="OFF"/>
</configuration>
