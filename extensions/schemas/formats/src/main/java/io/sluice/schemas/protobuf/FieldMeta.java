/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The option {@code confluent.field_meta}, in which serializers keep the precision and scale of a decimal. */
public final class FieldMeta {
    private static final String NAME = "confluent.field_meta";

    private FieldMeta() {}

    /** Its {@code params}. Schemas also use the option without importing its file. */
    public static Map<String, String> parameters(FieldDescriptor field) {
        Map<String, String> parameters = new HashMap<>();
        field.getOptions().getAllFields().forEach((option, value) -> {
            if (option.getFullName().equals(NAME) && option.getFile().getName().equals("confluent/meta.proto")) {
                add((Message) value, parameters);
            }
        });
        for (UninterpretedOption option : field.getOptions().getUninterpretedOptionList()) {
            if (option.getNameCount() == 1 && option.getName(0).getNamePart().equals(NAME)) {
                Message.Builder meta = DynamicMessage.newBuilder(
                        BuiltInFiles.get("confluent/meta.proto").findMessageTypeByName("Meta"));
                try {
                    TextFormat.merge(option.getAggregateValue().replaceAll("(?s)^\\s*\\{(.*)}\\s*$", "$1"), meta);
                } catch (TextFormat.ParseException otherOption) {
                    continue;
                }
                add(meta.build(), parameters);
            }
        }
        return parameters;
    }

    private static void add(Message meta, Map<String, String> parameters) {
        for (Object item : (List<?>) meta.getField(meta.getDescriptorForType().findFieldByName("params"))) {
            Message entry = (Message) item;
            List<FieldDescriptor> parts = entry.getDescriptorForType().getFields();
            parameters.put((String) entry.getField(parts.get(0)), (String) entry.getField(parts.get(1)));
        }
    }
}
