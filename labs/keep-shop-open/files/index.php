<?php
// POST item=NAME places an order, and GET lists the orders.
header('Content-Type: text/plain');

function close_shop() {
    http_response_code(503);
    exit("The shop is closed.\n");
}

// The database on this machine, which knows Apache by its account.
$db = pg_connect('dbname=shop');
if (!$db) close_shop();

if (isset($_POST['item'])) {
    $item = $_POST['item'];
    if (!pg_query_params($db, 'INSERT INTO orders (item) VALUES ($1)', [$item])) close_shop();
    exit("Thank you for your order: $item\n");
}

$orders = pg_query($db, 'SELECT item FROM orders ORDER BY id');
if (!$orders) close_shop();

echo "The shop is open.\n";
while ($order = pg_fetch_row($orders)) echo $order[0], "\n";
