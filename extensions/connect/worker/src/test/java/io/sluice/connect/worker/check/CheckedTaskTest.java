/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.connect.worker.truncate.TruncateFilter;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.logging.Logger;
import org.apache.kafka.connect.mirror.MirrorHeartbeatTask;
import org.junit.jupiter.api.Test;

class CheckedTaskTest {
    @Test
    void aTaskWaitsForItsDatabaseButNotForTheRightPassword() {
        // Given: only MySQL's driver can be replaced, and the inner task never starts
        Map<String, String> settings = new HashMap<>(Map.of(
                "connector.class", "MySql", "database.jdbc.driver", Refusing.class.getName(), "driver.state", "57P03"));
        var task = new CheckedTask(
                MirrorHeartbeatTask::new,
                null,
                new SourceMonitor(null, null),
                new UnsentRecords(),
                new TruncateFilter(null, null),
                false);

        // When
        task.start(settings);
        settings.put("driver.state", "28P01");

        // Then
        assertThatThrownBy(task::poll).hasMessageEndingWith("refused with 28P01");
    }

    public static final class Refusing implements Driver {
        @Override
        public Connection connect(String url, Properties properties) throws SQLException {
            String state = properties.getProperty("state");
            throw new SQLException("refused with " + state, state);
        }

        @Override
        public boolean acceptsURL(String url) {
            return true;
        }

        @Override
        public DriverPropertyInfo[] getPropertyInfo(String url, Properties properties) {
            return new DriverPropertyInfo[0];
        }

        @Override
        public int getMajorVersion() {
            return 1;
        }

        @Override
        public int getMinorVersion() {
            return 0;
        }

        @Override
        public boolean jdbcCompliant() {
            return false;
        }

        @Override
        public Logger getParentLogger() throws SQLFeatureNotSupportedException {
            throw new SQLFeatureNotSupportedException();
        }
    }
}
