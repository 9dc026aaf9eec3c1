%% A sound server in Erlang, with a process for each connection. RuntimesTest describes its protocol.
-module(server).
-export([main/1]).

main(["serve", Port]) ->
    Options = [binary, {packet, http}, {active, false}, {reuseaddr, true}, {ip, {127, 0, 0, 1}}, {backlog, 128}],
    {ok, Listener} = gen_tcp:listen(list_to_integer(Port), Options),
    accept(Listener);
main(["save" | Values]) ->
    [begin save(Value), io:format("~s~n", [Value]) end || Value <- Values],
    halt().

accept(Listener) ->
    {ok, Client} = gen_tcp:accept(Listener),
    spawn(fun() -> read(Client, none), gen_tcp:close(Client) end),
    accept(Listener).

read(Client, Request) ->
    case gen_tcp:recv(Client, 0) of
        {ok, {http_request, Method, {abs_path, "/" ++ Value}, _}} -> read(Client, {Method, Value});
        {ok, {http_header, _, _, _, _}} -> read(Client, Request);
        {ok, http_eoh} -> reply(Client, answer(Request));
        _ -> gone
    end.

answer({'GET', _}) -> [element(2, file:read_file(Name)) || Name <- filelib:wildcard("c*")];
answer({_, Value}) -> save(Value), [].

reply(Client, Body) ->
    Length = integer_to_list(iolist_size(Body)),
    gen_tcp:send(Client, ["HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: ", Length, "\r\n\r\n", Body]).

save(Value) ->
    {ok, Draft} = file:open("." ++ Value, [write, raw]),
    ok = file:write(Draft, [Value, "\n"]),
    ok = file:sync(Draft), % syncs the value
    ok = file:close(Draft),
    ok = file:rename("." ++ Value, Value),
    {ok, Folder} = file:open(".", [read, raw, directory]),
    ok = file:sync(Folder),
    ok = file:close(Folder).
