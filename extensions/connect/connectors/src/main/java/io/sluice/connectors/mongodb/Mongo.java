/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoConnectionPoolClearedException;
import com.mongodb.MongoCredential;
import com.mongodb.MongoCursorNotFoundException;
import com.mongodb.MongoException;
import com.mongodb.MongoNodeIsRecoveringException;
import com.mongodb.MongoNotPrimaryException;
import com.mongodb.MongoSecurityException;
import com.mongodb.MongoSocketException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.MongoWriteConcernException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.sluice.connectors.Messages;
import io.sluice.connectors.Settings;
import io.sluice.connectors.WrongSetting;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/** The client of the source and of the sink, and the meaning of its errors. */
record Mongo(MongoClient client, MongoDatabase database) implements AutoCloseable {
    static final String DATABASE = "database";
    static final String COLLECTION = "collection";

    private static final int SELECTION_SECONDS = 5;

    /** Below the five minutes after which a consumer loses its partitions. */
    private static final int RESPONSE_SECONDS = 120;

    static final int UNAUTHORIZED = 13;
    private static final int NO_REPLICA_SET = 40573;
    private static final Pattern AUTH_SOURCE = Pattern.compile("(?i)[?&]authSource=([^&]+)");

    static ConfigDef define() {
        return Settings.define("mongodb://127.0.0.1:27017")
                .define(
                        DATABASE,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.Importance.HIGH,
                        "The database. The default is the one in the address.");
    }

    /** Does not wait for the server. */
    static Mongo open(Settings settings) {
        ConnectionString url = parse(settings.url());
        String database = settings.text(DATABASE).isEmpty() ? url.getDatabase() : settings.text(DATABASE);
        if (database == null || !database.matches("[^/\\\\. \"\\x00]+")) {
            throw new WrongSetting(DATABASE, "Name a database, without dots, slashes, spaces or quotes");
        }
        // The parameters of the URL may change these defaults.
        MongoClientSettings.Builder options = MongoClientSettings.builder()
                .applicationName("sluice")
                .writeConcern(WriteConcern.MAJORITY)
                .applyToClusterSettings(cluster -> cluster.serverSelectionTimeout(SELECTION_SECONDS, TimeUnit.SECONDS))
                .applyToSocketSettings(socket -> socket.readTimeout(RESPONSE_SECONDS, TimeUnit.SECONDS))
                .applyConnectionString(url);
        if (!settings.user().isEmpty()) {
            Matcher named = AUTH_SOURCE.matcher(settings.url());
            String source = named.find() ? named.group(1) : Objects.requireNonNullElse(url.getDatabase(), "admin");
            options.credential(MongoCredential.createCredential(
                    settings.user(), source, settings.password().toCharArray()));
        }
        MongoClient client = MongoClients.create(options.build());
        return new Mongo(client, client.getDatabase(database));
    }

    /** Runs a command, and throws {@link WrongSetting} if it fails. */
    static void check(Settings settings, Consumer<MongoDatabase> command) {
        try (Mongo mongo = open(settings)) {
            try {
                command.accept(mongo.database);
            } catch (MongoException e) {
                boolean login = e instanceof MongoSecurityException || e.getCode() == UNAUTHORIZED;
                throw new WrongSetting(login ? Settings.PASSWORD : Settings.URL, mongo.describe(e));
            }
        }
    }

    ConnectException failure(MongoException e) {
        return isRetriable(e) ? new RetriableException(describe(e)) : new ConnectException(describe(e));
    }

    @Override
    public void close() {
        client.close();
    }

    private String describe(MongoException e) {
        if (e instanceof MongoSecurityException security && security.getCredential() != null) {
            return "MongoDB refuses the login of %s in the database %s. Check the password, or add ?authSource=DATABASE"
                    .formatted(
                            security.getCredential().getUserName(),
                            security.getCredential().getSource());
        } else if (e instanceof MongoTimeoutException) {
            return client.getClusterDescription().getServerDescriptions().stream()
                    .filter(server -> server.getException() != null)
                    .map(server -> "Cannot reach MongoDB at " + server.getAddress() + ": "
                            + Messages.rootCause(server.getException()))
                    .findFirst()
                    .orElse("MongoDB has no primary that answers");
        } else if (e.getCode() == NO_REPLICA_SET) {
            return "MongoDB has change streams only in a replica set. Start it with --replSet";
        }
        return "MongoDB failed: "
                + Messages.oneLine(
                        e instanceof MongoCommandException command ? command.getErrorMessage() : e.getMessage());
    }

    private static boolean isRetriable(MongoException e) {
        return e instanceof MongoSocketException
                || e instanceof MongoTimeoutException
                || e instanceof MongoNotPrimaryException
                || e instanceof MongoNodeIsRecoveringException
                || e instanceof MongoCursorNotFoundException
                || e instanceof MongoConnectionPoolClearedException
                || e instanceof MongoWriteConcernException
                || e.hasErrorLabel("RetryableWriteError")
                || e.hasErrorLabel("ResumableChangeStreamError");
    }

    /** The driver's message may repeat a part of the address, and with it a password. */
    private static ConnectionString parse(String url) {
        try {
            return new ConnectionString(url);
        } catch (IllegalArgumentException | MongoException e) {
            throw new WrongSetting(
                    Settings.URL, "The address must have the form mongodb://HOST:PORT/?OPTIONS, with valid options");
        }
    }
}
