/* SPDX-License-Identifier: Apache-2.0 */
// Few words are reserved, because VALUE, KEY, COUNT and DATE are common names of columns. Units, types and what SHOW
// lists are plain words here; the builders of the syntax tree check them, and give better messages.
grammar Sql;

options { caseInsensitive = true; }

oneStatement: statement ';'? EOF;
oneExpression: expression EOF;

statement
    : query                                                                                          # select
    | 'CREATE' ('OR' replace='REPLACE')? source='SOURCE'? kind=('STREAM' | 'TABLE') ifNotExists? name
      ('(' column (',' column)* ')')? properties? ('AS' query)?                                      # create
    | 'ALTER' kind=('STREAM' | 'TABLE') name 'ADD' 'COLUMN'? field (',' 'ADD' 'COLUMN'? field)*      # alter
    | 'ALTER' kind=('STREAM' | 'TABLE' | 'QUERY') name 'OWNER' 'TO' user                             # alterOwner
    | 'REASSIGN' 'OWNED' 'BY' user 'TO' user                                                         # reassign
    | 'DROP' kind=('STREAM' | 'TABLE') ifExists? name (delete='DELETE' 'TOPIC')?                     # drop
    | 'CREATE' 'TYPE' ifNotExists? name 'AS' type                                                    # createType
    | 'DROP' 'TYPE' ifExists? name                                                                   # dropType
    | 'INSERT' 'INTO' name properties? query                                                         # insertSelect
    | 'INSERT' 'INTO' target=name ('(' columns+=name (',' columns+=name)* ')')? 'VALUES' row (',' row)* # insertValues
    | ('SHOW' | 'LIST') all='ALL'? side=('SOURCE' | 'SINK' | 'CONNECTOR')? subject=(WORD | 'QUERY')
      extended='EXTENDED'?                                                                           # show
    | 'DESCRIBE' kind=('FUNCTION' | 'CONNECTOR') name                                                # describeOther
    | 'DESCRIBE' name extended='EXTENDED'?                                                           # describe
    | 'EXPLAIN' (statement | name)                                                                   # explain
    | action=('PAUSE' | 'RESUME' | 'TERMINATE') name                                                 # control
    | 'SET' STRING '=' literal                                                                       # set
    | 'UNSET' STRING                                                                                 # unset
    | 'DEFINE' name '=' literal                                                                      # define
    | 'UNDEFINE' name                                                                                # undefine
    | 'PRINT' topic ('FROM' beginning='BEGINNING')? (('INTERVAL' | 'SAMPLE') every=INTEGER)?
      ('LIMIT' limit=INTEGER)?                                                                       # print
    | 'ASSERT' (absent='NOT' 'EXISTS')? 'TOPIC' topic properties? ('TIMEOUT' duration)?              # assertTopic
    | 'ASSERT' (absent='NOT' 'EXISTS')? 'SCHEMA' ('SUBJECT' topic)? ('ID' INTEGER)? ('TIMEOUT' duration)? # assertSchema
    | 'CREATE' side=('SOURCE' | 'SINK') 'CONNECTOR' ifNotExists? name properties                     # createConnector
    | 'DROP' 'CONNECTOR' ifExists? name                                                              # dropConnector
    ;

ifExists: 'IF' 'EXISTS';
ifNotExists: 'IF' 'NOT' 'EXISTS';
column: field (isPrimary='PRIMARY'? key='KEY' | headers='HEADERS' | 'HEADER' '(' STRING ')')?;
field: name type;
row: '(' expressions? ')';
properties: 'WITH' '(' property (',' property)* ')';
property: (name | STRING) '=' minus='-'? literal;
topic: STRING | name (('.' | '-') (name | INTEGER))*;
user: STRING | name;
duration: INTEGER WORD | 'INTERVAL' STRING WORD;

type
    : 'ARRAY' '<' type '>'                                                                           # arrayType
    | 'MAP' '<' type ',' type '>'                                                                    # mapType
    | 'STRUCT' ('<>' | '<' (field (',' field)*)? '>')                                                # structType
    | name ('(' (INTEGER (',' INTEGER)? | WORD) ')')?                                                # namedType
    ;

query
    : 'SELECT' item (',' item)* 'FROM' (relation | windowFunction) join* window? ('WHERE' where=expression)?
      ('GROUP' 'BY' groups=keys)? ('PARTITION' 'BY' partitions=keys)? ('HAVING' having=expression)?
      ('EMIT' emit=('CHANGES' | 'FINAL'))? ('LIMIT' (INTEGER | PARAMETER))?
    ;
item: (source=name '.')? star='*' | expression label?;
label: 'AS' name | alias;
relation: name label?;
join: ('INNER' | kind=('LEFT' | 'RIGHT' | 'FULL') 'OUTER'?)? 'JOIN' relation within? 'ON' expression;
within: 'WITHIN' (before=duration | '(' before=duration ',' after=duration ')') grace?;
grace: 'GRACE' 'PERIOD' duration;
keys: '(' expression (',' expression)+ ')' | expressions;

window
    : 'WINDOW' alias? kind=('TUMBLING' | 'HOPPING' | 'SESSION') '(' 'SIZE'? size=duration
      (',' 'ADVANCE' 'BY' advance=duration)? (',' 'RETENTION' retention=duration)? (',' grace)? ')'
    ;
windowFunction
    : 'TABLE' '(' kind=name '(' 'TABLE' source=name ('PARTITION' 'BY' (keyColumns+=name | '(' keyColumns+=name
      (',' keyColumns+=name)* ')'))? ',' 'DESCRIPTOR' '(' time=name ')' (',' duration)+ ')' ')' label?
    ;

expressions: expression (',' expression)*;
expression: conjunction ('OR' conjunction)*;
conjunction: negation ('AND' negation)*;
negation: 'NOT' negation | value test?;
test
    : sign=('=' | '<>' | '!=' | '<' | '<=' | '>' | '>=') value                                       # comparison
    | not='NOT'? 'BETWEEN' value 'AND' value                                                         # between
    | not='NOT'? 'IN' '(' expressions ')'                                                            # in
    | not='NOT'? 'LIKE' value ('ESCAPE' STRING)?                                                     # like
    | 'IS' not='NOT'? ('NULL' | 'DISTINCT' 'FROM' value)                                             # is
    ;
value
    : primary                                                                                        # plain
    | value '[' expression ']'                                                                       # subscript
    | value '->' (name | '*')                                                                        # member
    | sign=('-' | '+') value                                                                         # signed
    | value sign=('*' | '/' | '%') value                                                             # arithmetic
    | value sign=('+' | '-') value                                                                   # arithmetic
    | value sign='||' value                                                                          # concatenation
    ;
primary
    : literal                                                                                        # constant
    | 'CASE' subject=expression? ('WHEN' parts+=expression 'THEN' parts+=expression)+
      ('ELSE' otherwise=expression)? 'END'                                                           # choice
    | 'CAST' '(' expression 'AS' type ')'                                                            # cast
    | 'ARRAY' '[' expressions? ']'                                                                   # array
    | 'MAP' '(' (expression ':=' expression (',' expression ':=' expression)*)? ')'                  # map
    | 'STRUCT' '(' (name ':=' expression (',' name ':=' expression)*)? ')'                           # struct
    | function=(WORD | QUOTED | 'REPLACE') '(' (star='*' | distinct='DISTINCT'? argument (',' argument)*)? ')' over? # call
    | WORD STRING                                                                                    # typedLiteral
    | (source=name '.')? own=name                                                                    # reference
    | '(' expression ')'                                                                             # bracketed
    ;
argument: ((name | '(' name (',' name)* ')') '=>')? expression;
over
    : 'OVER' '(' ('PARTITION' 'BY' expressions)? 'ORDER' 'BY' expression 'ASC'?
      (unit=('ROWS' | 'RANGE') (preceding | 'BETWEEN' preceding 'AND' 'CURRENT' 'ROW'))? ')'
    ;
preceding: ('UNBOUNDED' | INTEGER | duration) 'PRECEDING';
literal: STRING | INTEGER | DECIMAL | DOUBLE | PARAMETER | 'TRUE' | 'FALSE' | 'NULL';

// These start a clause, so they are an alias only after AS
name: alias | 'EMIT' | 'FULL' | 'GROUP' | 'INNER' | 'LEFT' | 'LIMIT' | 'ORDER' | 'OUTER' | 'OVER' | 'PARTITION' | 'RIGHT'
    | 'UNION' | 'MATCH_RECOGNIZE' | 'WINDOW' | 'WITHIN' | 'END';
alias
    : WORD | QUOTED
    | 'ADD' | 'ADVANCE' | 'ALL' | 'ALTER' | 'ARRAY' | 'ASC' | 'ASSERT' | 'BEGINNING' | 'BY' | 'CHANGES' | 'COLUMN'
    | 'CONNECTOR' | 'CURRENT' | 'DEFINE' | 'DELETE' | 'DESCRIBE' | 'DESCRIPTOR' | 'DROP' | 'ESCAPE' | 'EXISTS'
    | 'EXPLAIN' | 'EXTENDED' | 'FINAL' | 'FUNCTION' | 'GRACE' | 'HEADER' | 'HEADERS' | 'HOPPING' | 'ID' | 'IF'
    | 'INSERT' | 'INTERVAL' | 'KEY' | 'LIST' | 'MAP' | 'PAUSE' | 'PERIOD' | 'PRECEDING' | 'PRIMARY' | 'PRINT'
    | 'RANGE' | 'REPLACE' | 'RESUME' | 'RETENTION' | 'ROW' | 'ROWS' | 'SAMPLE' | 'SCHEMA' | 'SESSION' | 'SET' | 'SHOW'
    | 'SINK' | 'SIZE' | 'SOURCE' | 'STREAM' | 'STRUCT' | 'SUBJECT' | 'TERMINATE' | 'TIMEOUT' | 'TOPIC' | 'TUMBLING'
    | 'TYPE' | 'UNBOUNDED' | 'UNDEFINE' | 'UNSET' | 'VALUES' | 'OWNED' | 'OWNER' | 'QUERY' | 'REASSIGN' | 'TO'
    ;

STRING: '\'' (~'\'' | '\'\'')* '\'';
QUOTED: '`' (~'`' | '``')* '`' | '"' (~'"' | '""')* '"';
INTEGER: DIGIT+;
DECIMAL: DIGIT+ '.' DIGIT* | '.' DIGIT+;
DOUBLE: (INTEGER | DECIMAL) 'E' [+-]? DIGIT+;
WORD: (LETTER | DIGIT) (LETTER | DIGIT | '@')*;
PARAMETER: ':' WORD;
VARIABLE: '${' WORD '}';
COMMENT: ('--' ~[\r\n]* | '/*' .*? '*/') -> skip;
// with the no-break space and the byte-order mark, which editors and web pages leave in scripts
SPACE: [ \t\r\n\f\u00A0\uFEFF]+ -> skip;
OPEN_COMMENT: '/*';
UNEXPECTED: .;

fragment DIGIT: [0-9];
fragment LETTER options { caseInsensitive = false; }: [\p{Alpha}_];
