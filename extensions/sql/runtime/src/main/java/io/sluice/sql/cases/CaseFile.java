/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.sluice.schemas.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Reads a file of cases. A case may span lines. An unknown member is refused, because a misspelt check would pass. */
public final class CaseFile {
    private static final ObjectReader READER = Json.MAPPER
            .readerFor(Case.class)
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .with(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);

    private CaseFile() {}

    /** @throws IOException with one line that names the file and the cause */
    public static List<Case> read(Path file) throws IOException {
        List<Case> cases = new ArrayList<>();
        try (JsonParser in = READER.createParser(text(file))) {
            while (in.nextToken() != null) {
                if (!in.isExpectedStartObjectToken()) {
                    throw new IOException("line " + in.currentLocation().getLineNr()
                            + ": each case must be a JSON object, without an array around them");
                }
                cases.add(READER.readValue(in));
            }
        } catch (JsonProcessingException malformed) {
            throw new IOException(
                    file + ": "
                            + (malformed.getLocation() == null
                                    ? ""
                                    : "line " + malformed.getLocation().getLineNr() + ": ")
                            + cause(malformed),
                    malformed);
        } catch (NoSuchFileException missing) {
            throw new IOException(file + ": there is no such file", missing);
        } catch (AccessDeniedException denied) {
            throw new IOException(file + ": there is no permission to read it", denied);
        } catch (CharacterCodingException otherEncoding) {
            throw new IOException(file + ": it is not UTF-8; save it in that encoding", otherEncoding);
        } catch (IOException unreadable) {
            throw new IOException(file + ": " + unreadable.getMessage(), unreadable);
        }
        if (cases.isEmpty()) {
            throw new IOException(file + ": it has no case");
        }
        return cases;
    }

    /** Windows PowerShell writes UTF-16, with a byte-order mark. */
    private static String text(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        boolean isUtf16 = bytes.length > 1 && bytes[0] + bytes[1] == -3 && (bytes[0] == -1 || bytes[0] == -2);
        Charset charset = isUtf16 ? StandardCharsets.UTF_16 : UTF_8;
        String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static String cause(JsonProcessingException failure) {
        if (failure instanceof UnrecognizedPropertyException unknown) {
            List<String> known = unknown.getKnownPropertyIds().stream()
                    .map(Object::toString)
                    .sorted()
                    .toList();
            return "the member " + unknown.getPropertyName() + " is unknown; the members here are "
                    + String.join(", ", known);
        } else if (failure.getCause() instanceof IllegalArgumentException refused) {
            return refused.getMessage();
        } else if (failure instanceof JsonMappingException mapping
                && !(failure.getCause() instanceof JsonProcessingException)) {
            return mapping.getPath().stream()
                    .map(JsonMappingException.Reference::getFieldName)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(".", "the member ", " has the wrong type or value"));
        }
        return Json.invalid(failure).getMessage();
    }
}
